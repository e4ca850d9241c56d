#include "simulation/operators/rotation_steps.h"

#include "gossip/roster/roster.h"
#include "simulation/nemesis/nemesis.h"
#include "simulation/operators/roster_requests.h"

namespace simulation {
namespace {

constexpr const char* kOperatorKeysTarget = "/keys/operator?assume_upgraded=true";
constexpr Duration kReadRostersEvery = 3s;

}  // namespace

void RotationSteps::rotate(std::size_t step) {
  const NodeIndex peer = run_.steps.peer_for(step);
  run_.admin.ask(peer, {"GET", kOperatorKeysTarget, {}},
                 [=, this](const AdminClient::Response& answer) {
                   if (answer.status != 200) return run_.steps.retry(step, answer.error_text());
                   submit(step, peer, answer.body.at("entries"));
                 });
}

void RotationSteps::submit(std::size_t step, NodeIndex peer, const nlohmann::json& entries) {
  gossip::Roster roster(kClusterName, {verify_key_of(keys_.first())});
  for (const nlohmann::json& hex : entries) {
    roster.insert(gossip::rotation_or_entry(crdt::from_hex(hex.get<std::string>())).value());
  }
  nlohmann::json trusted;
  for (const gossip::VerifyKey& key : roster.operators())
    trusted["operators"].push_back(to_hex(key));
  const gossip::SigningSeed from = keys_.trusted_by(trusted);
  const gossip::SigningSeed to =
      gossip::draw_signing_seed(run_.steps.random_for(step, "operator key").rng());
  const gossip::Rotation rotation =
      gossip::sign_rotation(kClusterName, roster.keys().generation_of(verify_key_of(from)) + 1,
                            {from}, {verify_key_of(to)}, roster.records_to_keep())
          .value();
  if (!keys_.rotated()) run_.scheduler.after(kReadRostersEvery, [this] { watch(); });
  keys_.add(to);
  run_.checker.rotations().rotated(rotation);
  stay_alert();
  nlohmann::json body;
  body["rotations"].push_back(crdt::to_hex(to_record(kClusterName, rotation).value));
  run_.admin.ask(peer, {"POST", kOperatorKeysTarget, body},
                 [=, this](const AdminClient::Response& answer) {
                   if (answer.status != 200) return run_.steps.retry(step, answer.error_text());
                   run_.steps.done(step);
                 });
}

void RotationSteps::stay_alert() { busy_until_ = run_.scheduler.now() + Nemesis::kRecoveryTime; }

void RotationSteps::expedite() {
  if (keys_.rotated()) stay_alert();
}

void RotationSteps::watch() {
  if (run_.steps.expedited() && run_.steps.idle() && settled()) return;
  for (NodeIndex peer = 0; peer < run_.cluster.size(); ++peer) {
    if (!run_.cluster.placement().is_member(peer)) continue;
    run_.admin.ask(peer, {"GET", "/peers", {}}, [=, this](const AdminClient::Response& answer) {
      if (answer.status == 200) decide(peer, answer.body);
    });
  }
  run_.scheduler.after(kReadRostersEvery, [this] { watch(); });
}

void RotationSteps::decide(NodeIndex peer, const nlohmann::json& roster) {
  run_.checker.rotations().check_members(peer, roster);
  for (const nlohmann::json& row : roster.at("peers")) {
    const auto is_report = [](const nlohmann::json& code) {
      return code == "unapproved" || code == "void-removal";
    };
    const nlohmann::json codes = row.value("flag_codes", nlohmann::json::array());
    if (std::none_of(codes.begin(), codes.end(), is_report)) continue;
    stay_alert();
    gossip::Member member = member_in(row, gossip::RosterState::kRemoved);
    if (!run_.checker.was_removed(member.node_key)) {
      // Approves the first version. The node's own later entries then count again.
      member.state = gossip::RosterState::kJoining;
      member.version = 1;
    }
    states_.sign_again(peer, member, keys_.trusted_by(roster));
  }
}

}  // namespace simulation
