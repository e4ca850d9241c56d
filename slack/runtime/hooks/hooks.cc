#include "slack/runtime/hooks/hooks.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/runtime/hooks/stored_settings.h"

namespace slack {

std::string_view ApplyPreview::value(std::string_view key) const {
  if (const StoredSetting* setting = unchanged(key)) return setting->text;
  const auto found = values.find(key);
  return found == values.end() ? "null" : std::string_view(found->second);
}

std::vector<std::string> ApplyPreview::names(std::string_view prefix) const {
  std::vector<std::string> found;
  const auto add = [&](const auto& entries, auto is_set) {
    for (auto at = entries.lower_bound(prefix);
         at != entries.end() && at->first.starts_with(prefix); ++at) {
      if (is_set(*at)) found.push_back(at->first.substr(prefix.size()));
    }
  };
  add(values, [](const auto& one) { return one.second != "null"; });
  if (stored == nullptr) return found;
  const auto changed = std::ssize(found);
  add(*stored, [&](const auto& one) { return one.second.is_set() && !values.contains(one.first); });
  std::ranges::inplace_merge(found, found.begin() + changed);
  return found;
}

const StoredSetting* ApplyPreview::unchanged(std::string_view key) const {
  if (stored == nullptr || values.contains(key)) return nullptr;
  const auto found = stored->find(key);
  return found == stored->end() ? nullptr : &found->second;
}

Findings HealthCheck::run(const std::function<nlohmann::json(const std::string&)>& get) const {
  Findings all;
  for (std::string target(path); !target.empty();) target = take(get(target), all);
  return all;
}

std::string HealthCheck::take(const nlohmann::json& response, Findings& all) const {
  if (!response.is_object()) {
    all.push_back(failed_check_finding(
        path, response.is_string() ? response.get<std::string>() : "the response is invalid"));
    return "";
  }
  for (Finding& finding : check(response)) all.push_back(std::move(finding));
  const std::string next = string_at(response, "next");
  if (!is_paged || next.empty()) return "";
  return std::string(path) + '&' + form_encode("after", next);
}

// The usual value has no name in a response.
NLOHMANN_JSON_SERIALIZE_ENUM(SelfAlert, {{SelfAlert::kIfItLasts, nullptr},
                                         {SelfAlert::kForEachPeer, "for_each_peer"},
                                         {SelfAlert::kAfterADay, "after_a_day"},
                                         {SelfAlert::kByPaging, "by_paging"},
                                         {SelfAlert::kNever, "never"}})

Findings listed_warnings(const nlohmann::json& response) {
  Findings findings;
  for (const nlohmann::json& one : child(response, "warnings")) {
    findings.push_back({string_at(one, "code"), string_at(one, "message"), string_at(one, "remedy"),
                        true_at(one, "urgent"), string_at(one, "about"),
                        child(one, "self_alert").get<SelfAlert>()});
  }
  return findings;
}

nlohmann::json warning_of(const Finding& finding) {
  nlohmann::json warning{{"code", finding.code},
                         {"message", finding.message},
                         {"remedy", finding.remedy},
                         {"urgent", finding.is_problem}};
  if (!finding.about.empty()) warning["about"] = finding.about;
  if (finding.self_alert != SelfAlert::kIfItLasts) warning["self_alert"] = finding.self_alert;
  return warning;
}

void Hooks::add(const Hooks& other) {
  const auto append = [](auto& all, const auto& more) {
    all.insert(all.end(), more.begin(), more.end());
  };
  append(shared_keys, other.shared_keys);
  append(config_sections, other.config_sections);
  append(purge_rules, other.purge_rules);
  append(health_checks, other.health_checks);
  requests_max += other.requests_max;
}

const SharedKey* Hooks::find(std::string_view key) const {
  const auto found =
      std::ranges::find_if(shared_keys, [&](const SharedKey& one) { return one.covers(key); });
  return found == shared_keys.end() ? nullptr : &*found;
}

bool Hooks::is_private(std::string_view key) const {
  const SharedKey* shared = find(key);
  return shared != nullptr && shared->is_private;
}

nlohmann::json Hooks::respelled(std::string_view key, nlohmann::json value) const {
  const SharedKey* shared = find(key);
  if (shared != nullptr && shared->respell != nullptr) shared->respell(value);
  return value;
}

crdt::Result<void> Hooks::validate(std::string_view key, std::string_view json) const {
  const SharedKey* shared = find(key);
  if (shared == nullptr) return {};
  return shared->validate(key.substr(shared->key.size()), json);
}

ValueReview Hooks::review_of(std::string_view key, std::string_view json) const {
  const SharedKey* shared = find(key);
  if (shared == nullptr || !shared->read) return {};
  return review_value(json, shared->read);
}

const PurgeRule* Hooks::purge_rule(std::string_view document_key) const {
  for (const PurgeRule& rule : purge_rules) {
    if (document_key.starts_with(rule.key_prefix)) return &rule;
  }
  return nullptr;
}

}  // namespace slack
