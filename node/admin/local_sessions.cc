#include "node/admin/local_sessions.h"

#include <sodium.h>

#include <algorithm>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/text/sha256.h"

namespace node {
namespace {

std::string derived_from(const AdminToken& token, const std::string& purpose) {
  return slack::sha256_hex(purpose + ' ' + std::string(token.hash.begin(), token.hash.end()))
      .substr(0, 32);
}

}  // namespace

slack::SignIn session_of_local_token(const ReplicaConfig& config, const AdminToken& token,
                                     crdt::WallTime now) {
  return {.caller = {token.role, token.name},
          .created = now,
          .expires = {},
          .peer = config.name,
          .local_token = derived_from(token, "session")};
}

bool is_from_replaced_token(const ReplicaConfig& config, const slack::SignIn& session) {
  return !session.local_token.empty() && session.peer == config.name &&
         std::ranges::none_of(config.admin_tokens, [&](const AdminToken& token) {
           return derived_from(token, "session") == session.local_token;
         });
}

crdt::Result<crdt::Change> end_replaced_sessions(const ReplicaConfig& config,
                                                 crdt::Repository& repository, crdt::WallTime now) {
  crdt::Change change;
  for (const AdminToken& token : config.admin_tokens) {
    const std::string key =
        slack::Credential{slack::subject_of({token.role, token.name}), {}}.key();
    const auto document = repository.copy_of(key);
    if (!document) return document.error();
    const auto ticks = now.time_since_epoch().count();
    crdt::Edit edit(*document, repository.epoch(),
                    {crdt::request_id_of({key, config.name, std::to_string(ticks)}), token.name},
                    {ticks}, repository.previous_version(key));
    slack::remove_sessions_if(
        edit, [&](const slack::SignIn& one) { return is_from_replaced_token(config, one); });
    if (!edit.empty()) change.deltas.push_back({key, edit.finish()});
  }
  return change;
}

slack::Credential setup_link(const AdminToken& token, crdt::WallTime expires) {
  const std::string seconds =
      std::to_string(std::chrono::floor<std::chrono::seconds>(expires.time_since_epoch()).count());
  return {std::string(kSetupLinkSubject),
          seconds + '-' + derived_from(token, "setup link " + seconds)};
}

std::optional<AdminToken> signer_of_setup_link(const ReplicaConfig& config,
                                               const slack::Credential& link, crdt::WallTime now) {
  const auto seconds =
      crdt::parse_integer<std::uint32_t>(link.secret.substr(0, link.secret.find('-')));
  const crdt::WallTime expires{std::chrono::seconds(seconds.value_or(0))};
  for (const AdminToken& token : config.admin_tokens) {
    const std::string expected = setup_link(token, expires).secret;
    if (token.role == AdminRole::kOperator && now < expires &&
        expected.size() == link.secret.size() &&
        sodium_memcmp(expected.data(), link.secret.data(), expected.size()) == 0) {
      return token;
    }
  }
  return std::nullopt;
}

}  // namespace node
