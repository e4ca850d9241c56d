#include "slack/workspace/view/menus.h"

#include <algorithm>
#include <utility>

#include "slack/domain/incident/change/declaration_preview.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/names.h"

namespace slack::incident {
namespace {

constexpr std::size_t kFormServicesMax = 1000;

// "wakes Ann Lee and 2 more". An option's text has at most 75 characters.
std::string wakes_phrase(oncall::OnCallSetup& setup, const std::set<std::string>& people) {
  constexpr std::size_t kWokenNamedMax = 2;
  std::vector<std::string> names;
  for (const std::string& user : people) {
    if (names.size() < kWokenNamedMax) names.push_back(setup.label(user));
  }
  return people.empty() ? "" : "wakes " + listed_some(names, people.size());
}

}  // namespace

std::set<std::string> woken_for_service(oncall::OnCallSetup& setup, const std::string& name) {
  const auto service = setup.service(name);
  return service ? setup.first_to_notify(service->policy) : std::set<std::string>();
}

std::set<std::string> woken_for_severity(FeatureContext& context, const std::string& actor,
                                         const std::string& severity) {
  std::set<std::string> people;
  for (auto& page : preview_declaration(context, actor, severity, {}).pages)
    people.merge(page.people);
  return people;
}

FormChoices read_form_choices(FeatureContext& context, const std::string& actor,
                              bool names_people) {
  FormChoices choices{.fields = fields_of(context)};
  oncall::OnCallSetup setup(context);
  for (const std::string& name : setup.names(oncall::kServiceKeys)) {
    if (choices.services.size() == kFormServicesMax) break;
    std::string label = oncall::display_name(setup.reader(), oncall::kServiceKeys, name);
    const std::string wakes =
        names_people ? wakes_phrase(setup, woken_for_service(setup, name)) : "";
    choices.services.push_back(
        {name, std::move(label), names_people && wakes.empty() ? "nobody is on call" : wakes});
  }
  choices.services.resize(services_that_fit(choices));
  if (!names_people) return choices;
  for (const Severity& severity : settings_of(context).severities) {
    std::string wakes = wakes_phrase(setup, woken_for_severity(context, actor, severity.name));
    if (!wakes.empty()) choices.woken_by_severity[severity.name] = std::move(wakes);
  }
  choices.can_wake = !choices.services.empty() || !choices.woken_by_severity.empty() ||
                     std::ranges::any_of(read_playbooks(context),
                                         [](const Playbook& one) { return !one.page.empty(); });
  return choices;
}

}  // namespace slack::incident
