// Bodies from Alertmanager and Grafana, and the rules for them.
#include "slack/alerts/rules.h"
#include "slack/alerts/wording.h"
#include "slack/outbound/markup.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(alerts) {
  using namespace slack::alerts;
  const auto check_inert = [](const std::string& text) {
    CHECK(slack::to_markup(text) == text && text.size() < 20'000);
    for (const char* mention : {"<!", "<@", "<#"}) CHECK(text.find(mention) == std::string::npos);
  };
  if (const auto payload = parse_payload(bytes)) {
    std::vector<const Alert*> all;
    for (const Alert& alert : payload->alerts) {
      CHECK(FiringId::from_text(alert.id.text()) == alert.id);
      check_inert(alert_text(alert));
      all.push_back(&alert);
    }
    if (!all.empty()) check_inert(group_title(payload->group_labels, all));
  }
  const auto rules = parse_rules(bytes);
  CHECK(rules || rules.error().message.starts_with('$'));
  if (rules) {
    const Labels labels{{"service", "checkout"}, {"severity", "critical"}};
    CHECK(severity_for(slack::incident::Settings::standard(), rules->rule_for(labels), labels));
  }
}
