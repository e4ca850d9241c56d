#include "slack/workspace/chat/front/form_choices.h"

#include "slack/domain/incident/change/declaration_preview.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/workspace/view/menus.h"

namespace slack::chat {
namespace {

std::string value_in(const FormValues& values, const std::string& input) {
  const auto found = values.find(input);
  return found == values.end() ? "" : found->second;
}

// Lists those of `users` who are not in `named`, and adds them to it.
std::string mentions_besides(const std::set<std::string>& users, std::set<std::string>& named) {
  constexpr std::size_t kFurtherNamedMax = 10;
  std::vector<std::string> further;
  std::size_t count = 0;
  for (const std::string& user : users) {
    if (named.insert(user).second && ++count <= kFurtherNamedMax) further.push_back(mention(user));
  }
  return count == 0 ? "" : listed_some(further, count);
}

}  // namespace

FormChoices choices_for(Session& session, FormKind kind) {
  if (kind != FormKind::kDeclare && kind != FormKind::kUpdateIncident) return {};
  const std::string& user = session.sender().user_id;
  return read_form_choices(
      session.context(), user,
      kind == FormKind::kDeclare && oncall::OnCallSetup(session.context()).admits(user));
}

DeclarationExtras extras_of(const FormValues& values) {
  DeclarationExtras extras{value_in(values, "service")};
  if (values.contains("wake")) extras.wakes = value_in(values, "wake") != "no";
  for (const auto& [input, value] : values) {
    if (input.starts_with(kLabelInputPrefix) && !value.empty())
      extras.labels[input.substr(kLabelInputPrefix.size())] = value;
  }
  return extras;
}

std::vector<std::string> warn_of_further_people(Session& session, const FormValues& values) {
  const DeclarationExtras extras = extras_of(values);
  const std::string severity = value_in(values, "severity");
  const DeclarationPreview preview =
      preview_declaration(session.context(), session.sender().user_id, severity, extras);
  std::vector<std::string> lines;
  if (extras.wakes == true) {
    oncall::OnCallSetup setup(session.context());
    std::set<std::string> named = woken_for_service(setup, extras.service);
    if (!severity.empty())
      named.merge(woken_for_severity(session.context(), session.sender().user_id, severity));
    for (const auto& page : preview.pages) {
      const std::string further = mentions_besides(page.people, named);
      if (!further.empty())
        lines.push_back(crdt::concat("📟 This also wakes ", further, ", for ", page.reason, "."));
    }
  }
  std::set<std::string> own{session.sender().user_id};
  if (const std::string invited = mentions_besides(preview.invited, own);
      value_in(values, "place") == "private" && !invited.empty())
    lines.push_back("🔒 A playbook invites " + invited + " to the private channel.");
  if (!lines.empty()) lines.emplace_back("Nothing has been declared yet. Submit again to go on.");
  return lines;
}

}  // namespace slack::chat
