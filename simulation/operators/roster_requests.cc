#include "simulation/operators/roster_requests.h"

namespace simulation {

using nlohmann::json;

std::pair<gossip::Token, nlohmann::json> draw_invitation(crdt::Rng& rng,
                                                         const gossip::SigningSeed& signer,
                                                         crdt::WallTime now,
                                                         const nlohmann::json& roster) {
  constexpr std::chrono::hours kTokenLifetime{24};
  gossip::Token token;
  token.cluster = kClusterName;
  token.seed = gossip::draw_signing_seed(rng);
  const auto first_key = roster.at("first_operators").at(0).get<std::string>();
  token.operators = gossip::hash_of({gossip::verify_key_from_hex(first_key).value()});
  gossip::TokenId id{};
  rng.fill(id);
  const auto expires = std::chrono::floor<std::chrono::seconds>(now) + kTokenLifetime;
  token.permit =
      make_permit(token.cluster, signer, id, expires,
                  roster.at("free_letter").get<std::string>().front(), verify_key_of(token.seed));
  json body{{"permit", crdt::to_hex(encode(token.permit))}};
  return {std::move(token), std::move(body)};
}

std::optional<gossip::Token> complete_token(gossip::Token token, const json& given) {
  const auto key = gossip::private_key_from_hex(given.value("key", ""));
  if (!key) return std::nullopt;
  token.pre_shared_key.bytes = key->bytes;
  for (const json& sponsor : given.at("sponsors")) {
    token.sponsors.push_back({sponsor.at("address").get<std::string>(),
                              *gossip::public_key_from_hex(sponsor.at("key").get<std::string>())});
  }
  return token;
}

Setup joined_setup(const gossip::PrivateKey& identity, const gossip::Token& token,
                   const gossip::JoinAnswer& answer) {
  return {.identity = identity,
          .suffix = token.permit.suffix,
          .operators = {answer.operators.begin(), answer.operators.end()},
          .roster = answer.entries,
          .cluster_secret = answer.cluster_secret};
}

gossip::Member member_in(const json& row, gossip::RosterState state) {
  return {*gossip::public_key_from_hex(row.at("key").get<std::string>()),
          *gossip::verify_key_from_hex(row.at("signing_key").get<std::string>()),
          row.at("name").get<std::string>(),
          row.at("address").get<std::string>(),
          row.at("letter").get<std::string>().front(),
          state,
          row.at("version").get<std::uint64_t>() + 1};
}

}  // namespace simulation
