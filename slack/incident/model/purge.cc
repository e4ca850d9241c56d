#include "slack/incident/model/purge.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/types/core_leaf.h"
#include "slack/incident/model/tasks.h"

namespace slack::incident {
namespace {

// When the task was made; nothing where its core makes no sense, so that no Muster wrote it.
std::optional<crdt::WallTime> made_at(const crdt::Document& document, std::string_view id) {
  std::optional<crdt::WallTime> first;
  for (const crdt::Leaf& leaf : document.at(core_path(id))) {
    const auto core = decode_core(leaf.value);
    if (!core) continue;
    first = std::min(first.value_or(crdt::WallTime(core->created)), crdt::WallTime(core->created));
  }
  return first;
}

}  // namespace

std::size_t purge_tasks(crdt::Edit& edit, crdt::WallTime before) {
  const crdt::Document& document = edit.document();
  const std::uint32_t number_max = read_minted(document, "").number_max;
  std::size_t purged = 0;
  for (const std::string& path : crdt::orphans(document, kTask)) edit.remove(path);
  for (const crdt::Bytes& id : crdt::entities(document, kTask)) {
    const auto made = made_at(document, id);
    if (!made || *made >= before) continue;
    crdt::purge_entity(edit, kTask, id);
    ++purged;
  }
  const crdt::Document::Siblings numbers = document.at(kNumberPath);
  const bool named = std::any_of(numbers.begin(), numbers.end(),
                                 [](const crdt::Leaf& leaf) { return !leaf.stamp.author.empty(); });
  if (!edit.empty() && (named || numbers.size() > 1)) {
    edit.write(kNumberPath, std::to_string(number_max));
  }
  return purged;
}

}  // namespace slack::incident
