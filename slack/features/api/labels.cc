#include "slack/features/api/labels.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/change/declaration_preview.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/names.h"
#include "slack/domain/oncall/setup.h"
#include "slack/features/api/render.h"

namespace slack::api {

std::string service_in(const ApiRequest& call, const ValueReader& value) {
  return entry_in(call, oncall::kServiceKeys, value);
}

LabelValues labels_in(const ApiRequest& call, const ValueReader& value) {
  LabelValues labels;
  const std::vector<std::string> names = value.keys();
  if (names.size() > 2 * kIncidentLabelsMax) value.fail("it has too many labels");
  const std::vector<LabelField> fields =
      names.empty() ? std::vector<LabelField>() : fields_of(call.context);
  for (const std::string& key : names) {
    const ValueReader one = value[key];
    const std::string name = to_lower(trim(key));
    const std::string typed = one.json().is_boolean() ? one.json().dump()
                              : one.present()         ? one.text(0, kLabelValueCharsMax)
                                                      : "";
    const auto checked = checked_label_value(fields, name, typed);
    if (!checked) one.fail(checked.error().message);
    if (checked) labels[name] = *checked;
  }
  return labels;
}

LabelFilter::LabelFilter(const ApiRequest& call, const Inputs& in) {
  if (const std::string typed = service_in(call, in["service"]); !typed.empty()) {
    users::SharedReader reader(users::view_of(call.context));
    const std::string name = oncall::present_name(reader, oncall::kServiceKeys, typed);
    service_names_ = oncall::history_of(reader, oncall::kServiceKeys, name).was;
    service_names_.push_back(name);
  }
  if (!in["label"].present()) return;
  const std::string text = in["label"].text(0, kLabelNameCharsMax + 1 + kLabelValueCharsMax);
  const std::size_t sign = text.find('=');
  label_ = to_lower(trim(std::string_view(text).substr(0, sign)));
  if (sign == text.npos || !objection_to_label(label_).empty())
    in["label"].fail("expected a label's name and its value, such as region=eu");
  value_ = casefold(trim(std::string_view(text).substr(sign + 1)));
}

bool LabelFilter::matches(const IncidentSummary& summary) const {
  if (!service_names_.empty() && !std::ranges::contains(service_names_, summary.service))
    return false;
  const auto found = summary.labels.find(label_);
  return label_.empty() || value_ == (found == summary.labels.end() ? "" : casefold(found->second));
}

RouteResponse post_declaration_preview(const ApiRequest& call) {
  const Caller& caller = call.request.caller;
  if (caller.guest || !oncall::OnCallSetup(call.context).admits(caller.actor()))
    return error_response(403, "on-call is only for members of the team");
  const Inputs in(call, {"severity", "service", "labels"});
  const std::string severity = in.severity(in["severity"]).value_or("");
  const DeclarationExtras extras{service_in(call, in["service"]), labels_in(call, in["labels"]),
                                 true};
  if (auto refusal = in.refusal()) return *refusal;

  const DeclarationPreview preview =
      preview_declaration(call.context, caller.actor(), severity, extras);
  Renderer render(call.context, call.settings);
  if (preview.refusal) return error_response(422, render.reply(preview.refusal->message));
  nlohmann::json pages = nlohmann::json::array();
  for (const DeclarationPreview::Page& page : preview.pages) {
    pages.push_back({{"target", page.target},
                     {"reason", render.reply(page.reason)},
                     {"people", render.people(join_names(page.people))}});
  }
  return json_response({{"pages", std::move(pages)},
                        {"playbooks", preview.playbooks},
                        {"invited", render.people(join_names(preview.invited))}});
}

}  // namespace slack::api
