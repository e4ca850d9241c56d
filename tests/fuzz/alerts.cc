// Bodies and credentials of senders, and rules, safeguards, mappings, heartbeats and windows.
#include "node/core/sender_token.h"
#include "slack/domain/alert/model/rules.h"
#include "slack/domain/oncall/entries/safeguards.h"
#include "slack/runtime/feature/packed.h"
#include "tests/slack/features/alerts/event_laws.h"
#include "tests/support/fuzz_target.h"

namespace {

void check_alert_group(crdt::BytesView bytes) {
  using namespace slack::alerts;
  const auto payload = parse_payload(bytes);
  if (!payload) return;
  std::vector<const Alert*> all;
  for (const Alert& alert : payload->alerts) {
    CHECK(FiringId::from_text(alert.id.text()) == alert.id);
    CHECK(tests::is_inert_markup(alert_text(alert)));
    CHECK(alert_text(slack::unpack<Alert>(slack::pack(alert))) == alert_text(alert));
    all.push_back(&alert);
  }
  if (!all.empty()) CHECK(tests::is_inert_markup(group_title(payload->group_labels, all)));
}

void check_alert_rules(crdt::BytesView bytes) {
  using namespace slack::alerts;
  const auto safeguards = slack::parse_input(bytes, slack::oncall::read_safeguards);
  CHECK(safeguards ? safeguards->mute_after_resolve.count() > 0 && safeguards->alerts_per_hour > 0
                   : safeguards.error().message.starts_with('$'));
  const auto rules = slack::parse_input(bytes, read_rules);
  CHECK(rules || rules.error().message.starts_with('$'));
  if (!rules) return;
  const slack::Labels labels{{"service", "checkout"}, {"severity", "critical"}};
  CHECK(severity_for(slack::incident::Settings::standard(), rules->rule_for(labels), labels));
}

void check_sender_credentials(const std::string& text) {
  const node::HttpRequest requests[] = {
      {.target = "/v2/enqueue", .body = text},
      {.target = "/api/v1/alerts/generic?" + text},
      {.target = "/v2/alerts", .authorization = "GenieKey " + text},
      {.target = "/v2/alerts", .authorization = "Basic " + text}};
  for (node::HttpRequest http : requests) {
    const std::string found = node::sender_authorization(http);
    CHECK(found.empty() || (found.starts_with("Bearer ") && found.size() <= text.size() + 7));
    http.target.insert(0, "/config");
    CHECK(node::sender_authorization(http) == http.authorization);
  }
}

void check_stored_labels(crdt::BytesView bytes) {
  const std::string encoded = slack::encode_labels(slack::decode_labels(bytes));
  CHECK(encoded.size() <= 2100);
  CHECK(slack::decode_labels(encoded).size() <= slack::decode_labels(bytes).size());
}

}  // namespace

FUZZ_TARGET(alerts) {
  static const nlohmann::json kMappedBody = nlohmann::json::parse(R"({"state": "down", "a.b": null,
      "check": {"id": 7, "name": "<!channel>", "sites": ["a"]}, "tags": "[\"a:b\"]"})");
  check_alert_group(bytes);
  check_alert_rules(bytes);
  check_sender_credentials(std::string(bytes));
  check_stored_labels(bytes);
  CHECK(tests::broken_body_law(bytes).empty());
  CHECK(tests::broken_mapping_law(bytes, kMappedBody).empty());
  CHECK(tests::broken_heartbeat_law(bytes).empty());
  CHECK(tests::broken_window_law(bytes).empty());
}
