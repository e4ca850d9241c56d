#include "simulation/long_run/actors/operator.h"

#include <algorithm>
#include <set>
#include <utility>

#include "crdt/base/duration.h"
#include "simulation/long_run/story/rename.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;

json changed_entries(const json& stored, const json& file) {
  static const std::set<std::string> kWholeSections{"alerts", "safeguards", "settings"};
  json changes = json::object();
  for (const json* side : {&stored, &file}) {
    for (const auto& [section, entries] : side->items()) {
      const json& before = slack::child(stored, section);
      const json& after = slack::child(file, section);
      if (before == after) continue;
      if (kWholeSections.contains(section) || !entries.is_object()) {
        changes[section] = after.is_null() ? json::object() : after;
        continue;
      }
      for (const auto& entry : entries.items()) {
        if (slack::child(before, entry.key()) != slack::child(after, entry.key()))
          changes[section][entry.key()] = slack::child(after, entry.key());
      }
    }
  }
  return changes;
}

}  // namespace

Reply Operator::apply(const json& stored, const json& file) {
  Reply reply = peer_.call("POST", "/apply", changed_entries(stored, file));
  if (!reply.is_ok()) return reply;
  ledger_.configure(file, peer_.now());
  effects_ = reply.body().at("effects");
  const json before = std::exchange(warnings_, reply.body().at("warnings"));
  reply.text.clear();
  for (const json& warning : warnings_) {
    if (!std::ranges::contains(before, warning))
      reply.text += " Muster warns: " + warning.get<std::string>() + '.';
  }
  return reply;
}

crdt::Result<void> Operator::set_up() {
  CHECK(peer_.call("PATCH", "/api/v1/providers/ntfy", {{"url", "https://ntfy.test"}}).is_ok());
  const Reply reply = apply(json::object(), ledger_.story.setup);
  if (!reply.is_ok())
    return crdt::Error("Muster refuses the setup: " + slack::string_at(reply.body(), "error"));
  ledger_.changed_at = kLongAgo;  // No page predates it.
  monitors_.grant_tokens();
  return {};
}

std::string Operator::act(const Event& event) {
  if (!peer_.is_running()) return "";
  if (concerns_one_peer(event.verb)) return peer_.peers().disturb(event);
  if (event.verb == Verb::kApply) return edit(event);
  if (event.verb == Verb::kRename) return rename(event);
  if (event.verb == Verb::kRestore) return restore();
  if (event.verb == Verb::kBackUp) {
    peer_.peers().back_up();
    backup_ = {ledger_.intent.file(), ledger_.known};
    return "The operator makes a backup.";
  }
  peer_.peers().stop();
  starts_at_ = peer_.now() + event.length;
  ledger_.impaired_until = std::max(ledger_.impaired_until, starts_at_);
  auto& [from, until] = ledger_.closes_nothing;
  if (until < peer_.now()) from = peer_.now();
  until = starts_at_ + 15min;
  return "The peer stops for " + crdt::duration_text(event.length) + '.';
}

std::string Operator::edit(const Event& event) {
  json file = ledger_.intent.file();
  file.merge_patch(event.value);
  const Reply reply = apply(ledger_.intent.file(), file);
  if (!reply.is_ok()) return "";
  return "The operator changes " + event.value.dump() + '.' + reply.text;
}

std::string Operator::rename(const Event& event) {
  const json file = with_renamed(ledger_.intent.file(), event.what, event.with);
  if (file == ledger_.intent.file()) return "";
  const std::size_t slash = event.what.find('/');
  const std::string former = event.what.substr(slash + 1);
  const Reply reply =
      peer_.call("POST", "/apply",
                 {{event.what.substr(0, slash), {{event.with, {{"renamed_from", former}}}}}});
  if (!reply.is_ok()) return "";
  effects_ = reply.body().at("effects");
  ledger_.rename(former, event.with);
  ledger_.configure(file, peer_.now());
  if (backup_) backup_->later_renames.push_back(event);
  return "The operator renames " + event.what + " to " + event.with + '.';
}

// The operator then repeats the renames, applies the present configuration, and grants the present
// tokens.
std::string Operator::restore() {
  if (!backup_ || !peer_.peers().restore()) return "";
  const json present = ledger_.intent.file();
  Knowledge known = backup_->known;
  for (auto& [problem, alert] : known.alerts) {
    for (auto& [responder, told] : alert.told) told = {told.version};
    alert.touched_at = peer_.now();
  }
  known.covers.clear();
  ledger_.configure(backup_->file, peer_.now());
  ledger_.known = std::move(known);
  for (const Event& event : std::exchange(backup_->later_renames, {})) rename(event);
  static_cast<void>(apply(ledger_.intent.file(), present));
  monitors_.grant_tokens();
  ledger_.impaired_until = std::max(ledger_.impaired_until, peer_.now());
  return "The operator restores the backup.";
}

}  // namespace simulation::long_run
