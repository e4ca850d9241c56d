#include "slack/domain/incident/model/seen_flags.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/domain/incident/model/field.h"

namespace slack::incident {
namespace {

constexpr std::string_view kSeenFlagsPath = "i/alert";
constexpr std::string_view kMarkPrefix = "m-";

std::string seen_flag_path(std::string_view name) {
  return std::string(kSeenFlagsPath).append("/").append(name);
}

}  // namespace

bool has_had_alerts(const crdt::Document& document) {
  return document.find_group(kSeenFlagsPath) != nullptr;
}

SeenFlags read_seen_flags(const crdt::Document& document) {
  SeenFlags flags;
  crdt::for_each_below(document, kSeenFlagsPath, [&](const auto&, auto leaves, auto name) {
    flags.emplace(name, std::ranges::contains(leaves, kOn, &crdt::Leaf::value));
  });
  return flags;
}

void add_seen_flag(crdt::Edit& edit, std::string_view name) {
  const std::string path = seen_flag_path(name);
  if (edit.document().at(path).empty())
    edit.write_with_timestamp(path, "", crdt::kCreationTimestamp, edit.origin());
}

std::string add_seen_mark(crdt::Edit& edit) {
  const std::string prefix =
      std::string(kMarkPrefix) + crdt::to_hex(crdt::big_endian(edit.self().value)) + '-';
  for (const auto& [name, seen] : read_seen_flags(edit.document())) {
    if (!seen && name.starts_with(prefix)) edit.remove(seen_flag_path(name));
  }
  // All counters have the same length, so they sort as text.
  std::string mark =
      prefix + crdt::to_hex(crdt::big_endian(edit.document().version().of(edit.self())));
  add_seen_flag(edit, mark);
  return mark;
}

bool is_mark_seen(const SeenFlags& flags, std::string_view mark) {
  if (!mark.starts_with(kMarkPrefix)) {  // An ordinary flag stands only for itself.
    const auto flag = flags.find(mark);
    return flag != flags.end() && flag->second;
  }
  const std::string_view prefix = mark.substr(0, mark.rfind('-') + 1);
  for (auto flag = flags.lower_bound(mark); flag != flags.end() && flag->first.starts_with(prefix);
       ++flag) {
    if (flag->second) return true;
  }
  return false;
}

void set_seen_flag(crdt::Edit& edit, std::string_view name) {
  edit.write(seen_flag_path(name), std::string(kOn));
}

void set_seen_flags(crdt::Edit& edit) {
  for (const auto& [name, seen] : read_seen_flags(edit.document())) {
    if (!seen) set_seen_flag(edit, name);
  }
}

}  // namespace slack::incident
