#include "simulation/run/setup_workload.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "simulation/plan/operator_steps.h"
#include "slack/base/json/json_reader.h"

namespace simulation {
namespace {

constexpr const char* kRenamedSuffix = "-renamed";
constexpr const char* kSharedConsoleUrl = "https://shared-console.test";
constexpr const char* kSharedLinksUrl = "https://shared-links.test";
constexpr const char* kSpareOverrideEnd = "2099-01-01T00:00:00Z";

// A change is lost with its only copy. A clone's disk is always discarded.
bool keeps_its_disk(const Plan& plan, NodeIndex peer) {
  return peer < plan.options.nodes && std::ranges::none_of(
                                          plan.faults,
                                          [&](const auto& fault) {
                                            return loses_disk(fault.kind) &&
                                                   std::ranges::contains(fault.nodes, peer);
                                          });
}

}  // namespace

void SetupWorkload::schedule() {
  const Duration length = context_.plan.options.length;
  if (context_.plan.options.pages == 0) return;
  const auto apply = [](const std::string& name, const nlohmann::json& entry) {
    return AdminClient::Question{"POST", "/apply", {{"schedules", {{name, entry}}}}};
  };
  for (Entry& one : schedules_) {
    send_at(random_.between(0us, length / 8),
            apply(one.name, {{"layers", nlohmann::json::array()}}), one.is_added);
    const Time at = random_.between(length / 4, length * 7 / 8);
    const Duration apart = random_.chance(1, 2) ? Duration(1ms) : length / 16;
    send_at(at, apply(one.name + kRenamedSuffix, {{"renamed_from", one.name}}), one.is_renamed);
    send_at(random_.between(at - apart, at + apart),
            {"POST",
             "/api/v1/schedules/" + one.name + "/overrides",
             {{"person", nullptr}, {"end", kSpareOverrideEnd}}},
            one.is_changed);
  }
  send_at(random_.between(0us, length),
          {"PATCH", "/api/v1/providers/ntfy", {{"url", "https://ntfy.test"}}}, has_provider_);
  const auto team = [](const char* name, const nlohmann::json& entry) {
    return AdminClient::Question{"POST", "/apply", {{"teams", {{name, entry}}}}};
  };
  const Time at = random_.between(length / 4, length * 7 / 8);
  send_at(random_.between(0us, length / 8), team("spare", {{"managers", {"U91"}}}), team_.is_added);
  send_at(at, team("spare-renamed", {{"renamed_from", "spare"}}), team_.is_renamed);
  // A peer that lacks the team adds it, and removes nobody.
  send_at(random_.between(at - 1ms, at + 1ms), team("spare", {{"managers", {"U92"}}}),
          team_.is_changed, "U91");
  schedule_settings();
}

// A peer that has the long retention refuses the short one. Any other peer makes the later change.
void SetupWorkload::schedule_settings() {
  const Duration length = context_.plan.options.length;
  const Time first = random_.between(0us, length * 7 / 8);
  const Time second = first + (random_.chance(1, 2) ? Duration(100us) : length / 16);
  send_at(first, {"PATCH", "/settings/retention", {{"days", 2555}}}, has_long_retention_);
  send_at(second, {"PATCH", "/settings/retention", {{"days", 400}}}, has_short_retention_);
  send_at(first, {"PATCH", "/settings/urls", {{"console", kSharedConsoleUrl}}}, has_console_url_);
  send_at(second, {"PATCH", "/settings/urls", {{"links", kSharedLinksUrl}}}, has_links_url_);
}

void SetupWorkload::send_at(Time at, const AdminClient::Question& question, bool& is_confirmed,
                            const char* text) {
  const auto confirm = [this, text, &is_confirmed](NodeIndex peer,
                                                   const AdminClient::Response& answer) {
    is_confirmed = keeps_its_disk(context_.plan, peer) && answer.status / 100 == 2 &&
                   answer.body.dump().contains(text);
  };
  ask_any_peer_at(context_, random_, at, question, confirm);
}

void SetupWorkload::expect_at(NodeIndex peer, const std::string& target, const char* key,
                              const char* text, Check check) {
  const AdminClient::Response answer = read_from(context_, peer, target);
  const std::string found =
      answer.status == 200 ? slack::child(answer.body, key).dump() : answer.error_text();
  context_.coverage.ran(check);
  if (!found.contains(text))
    context_.verdict.fail(
        {check, crdt::concat(target, " has the ", key, " ", found), context_.scheduler.now()});
}

void SetupWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.pages == 0) return;
  for (const NodeIndex peer : healed.peers) {
    if (team_.is_renamed && team_.is_changed)
      expect_at(peer, "/config/incident/teams/spare-renamed", "value", R"(["U92"])",
                Check::kRenameKeepsChange);
    if (has_provider_)
      expect_at(peer, "/api/v1/directory", "channels", "ntfy", Check::kSettingIsOnEveryPeer);
    if (has_long_retention_)
      expect_at(peer, "/status", "retention", R"("days":2555)", Check::kSettingIsOnEveryPeer);
    for (const auto& [is_set, text] : {std::pair(has_short_retention_, R"("days":)"),
                                       {has_console_url_, kSharedConsoleUrl},
                                       {has_links_url_, kSharedLinksUrl}}) {
      if (is_set) expect_at(peer, "/settings", "sections", text, Check::kSettingIsOnEveryPeer);
    }
    for (const Entry& one : schedules_) {
      if (one.is_renamed && one.is_changed)
        expect_at(peer, "/api/v1/schedules/" + one.name + kRenamedSuffix, "overrides",
                  kSpareOverrideEnd, Check::kRenameKeepsChange);
    }
  }
}

}  // namespace simulation
