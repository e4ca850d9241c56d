#include "slack/domain/changes/affected_alerts.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/changes/forecast.h"
#include "slack/domain/oncall/service_keys.h"
#include "slack/runtime/derived/settings_copy.h"
#include "slack/runtime/feature/documents.h"

namespace slack::changes {
namespace {

// A heartbeat's service and labels are those of its entry, so each has this word and is tried.
constexpr const char* kWordOfHeartbeats = "(heartbeat)";

std::uint32_t short_word_hash(std::string_view word) {
  return static_cast<std::uint32_t>(word_hash(to_lower(word)));  // "P-1" is no person here.
}

// Adds the former names, and the services that page one of the names or pass alerts on to it.
void add_names_leading_to(std::set<std::string>& names, const alerts::AlertConfig& config) {
  for (const auto* renamed : {&config.renames.present_target, &config.renames.present_service}) {
    for (const auto& [former, present] : renamed->changed) {
      if (names.contains(present)) names.insert(former);
    }
  }
  const auto leads_there = [&](const oncall::ServiceRoute& route) {
    return names.contains(route.policy) || names.contains(route.service);
  };
  for (const auto& [name, service] : config.services) {
    if (names.contains(service.policy) || std::ranges::any_of(service.routes, leads_there))
      names.insert(name);
  }
}

// Whether an alert can reach one of the names without having it among its words.
bool has_general_route(const std::set<std::string>& names, const alerts::AlertConfig& config) {
  const auto pages_one = [&](const auto& one) { return names.contains(one.page); };
  const auto selects_one = [&](const alerts::Rule& rule) { return names.contains(rule.service); };
  return names.contains(oncall::kOperatorsTarget) ||
         names.contains(config.safeguards.fallback_target()) ||
         std::ranges::any_of(config.rules.rules, pages_one) ||
         std::ranges::any_of(config.rules.rules, selects_one) ||
         std::ranges::any_of(config.settings.severities, pages_one) ||
         std::ranges::any_of(config.playbooks, pages_one);
}

}  // namespace

std::optional<std::set<std::string>> words_leading_to(std::set<std::string> names,
                                                      const alerts::AlertConfig& before,
                                                      const alerts::AlertConfig& after) {
  for (std::size_t known = 0; std::exchange(known, names.size()) != names.size();) {
    add_names_leading_to(names, before);
    add_names_leading_to(names, after);
  }
  if (has_general_route(names, before) || has_general_route(names, after) ||
      before.pages_for_any_alert() != after.pages_for_any_alert())
    return std::nullopt;
  std::set<std::string> words = names;
  words.insert(kWordOfHeartbeats);
  for (const std::string& name : names) {
    for (const oncall::Service* service : {before.service(name), after.service(name)}) {
      for (const std::string& hash : service == nullptr ? std::set<std::string>() : service->keys)
        words.insert(key_suffix_of(oncall::key_sender_name(name, hash)));
    }
  }
  return words;
}

AlertWords::AlertWords() : Follower(documents::kAlertPrefix) {}

void AlertWords::update(const std::string& key, const crdt::Document& document) {
  hashes.erase(key);
  if (!alerts::is_record_key(key)) return;
  const alerts::AlertRecord record = alerts::read_record(key, document);
  if (!record.details) return;
  const alerts::AlertDetails& details = *record.details;
  std::set<std::uint32_t> own;
  const auto add = [&](std::string_view word) {
    if (!word.empty()) own.insert(short_word_hash(word));
  };
  if (record.is_heartbeat()) add(kWordOfHeartbeats);
  add(details.token_service);
  add(details.last_service);
  add(key_suffix_of(details.token));
  std::ranges::for_each(details.fixed_policies, add);
  std::ranges::for_each(details.alert.labels | std::views::values, add);
  std::ranges::for_each(details.other_labels | std::views::join | std::views::values, add);
  hashes[key].assign_range(own);
}

std::vector<std::string> AlertWords::keys_with(const std::set<std::string>& words) const {
  const std::set<std::uint32_t> wanted(std::from_range,
                                       words | std::views::transform(short_word_hash));
  std::vector<std::string> keys;
  for (const auto& [key, own] : hashes) {
    if (std::ranges::any_of(own, [&](std::uint32_t one) { return wanted.contains(one); }))
      keys.push_back(key);
  }
  return keys;
}

}  // namespace slack::changes
