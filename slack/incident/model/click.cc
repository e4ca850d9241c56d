#include "slack/incident/model/click.h"

#include <algorithm>
#include <utility>

#include "crdt/base/byte_io.h"
#include "crdt/base/bytes.h"
#include "crdt/base/number_in.h"
#include "crdt/base/planted.h"
#include "crdt/types/core_leaf.h"
#include "slack/incident/grammar/status_set.h"
#include "slack/incident/grammar/tokens.h"
#include "slack/incident/model/tasks.h"

namespace slack::incident {
namespace {

constexpr std::size_t kReplicaDigits = 16;

std::optional<crdt::Dot> decode_dot(std::string_view text) {
  if (text.size() < kReplicaDigits + 2 || text[kReplicaDigits] != '.') return std::nullopt;
  const crdt::Bytes replica = crdt::from_hex(text.substr(0, kReplicaDigits));
  if (replica.size() != sizeof(std::uint64_t)) return std::nullopt;
  const auto counter = crdt::number_in<std::uint64_t>(text.substr(kReplicaDigits + 1));
  if (!counter) return std::nullopt;
  return crdt::Dot{{crdt::from_big_endian(replica)}, *counter};
}

}  // namespace

Seen seen_in(const crdt::Document& document, std::string_view id) {
  Seen seen{std::string(id), {}};
  for (const crdt::Leaf& leaf : document.at(status_path(id))) {
    if (seen.status.size() < kDotsMax) seen.status.push_back(leaf.dot);
  }
  return seen;
}

std::string encode(const Seen& seen) {
  std::string out = seen.task;
  for (const crdt::Dot& dot : seen.status) {
    out +=
        ' ' + crdt::to_hex(crdt::big_endian(dot.replica.value)) + '.' + std::to_string(dot.counter);
  }
  return out;
}

std::optional<Seen> decode_seen(std::string_view block_id) {
  Seen seen;
  for (bool first = true; first || !block_id.empty(); first = false) {
    const std::string_view word = block_id.substr(0, block_id.find(' '));
    block_id.remove_prefix(std::min(word.size() + 1, block_id.size()));
    if (first) {
      seen.task = word;
      if (word.empty()) return std::nullopt;
      continue;
    }
    const auto dot = decode_dot(word);
    if (!dot || seen.status.size() == kDotsMax) return std::nullopt;
    seen.status.push_back(*dot);
  }
  return seen;
}

Sight judge(const crdt::Document& document, const Seen& seen) {
  const auto covered = [&](const crdt::Dot& dot) { return document.context().covers(dot); };
  const bool known = crdt::entity_exists(document, kTask, seen.task) &&
                     std::all_of(seen.status.begin(), seen.status.end(), covered);
  if (!known) return Sight::kAhead;
  const auto now = document.at(status_path(seen.task));
  const bool shown = std::all_of(now.begin(), now.end(), [&](const crdt::Leaf& leaf) {
    return std::find(seen.status.begin(), seen.status.end(), leaf.dot) != seen.status.end();
  });
  const bool obeyed = shown || crdt::planted(crdt::Bug::kOldButtonObeyed);
  return obeyed ? Sight::kCurrent : Sight::kStale;
}

Command as_pressed(Command typed, const Seen& seen, const crdt::Document& document) {
  auto* finish = std::get_if<Finish>(&typed);
  if (finish == nullptr || finish->tasks.size() != 1) return typed;
  const std::string label = to_text(finish->tasks.front());
  finish->tasks.front().id = seen.task;
  const bool about_people = finish->verb == FinishVerb::kTake || finish->verb == FinishVerb::kDrop;
  const Field status = read_field(document, status_path(seen.task));
  if (about_people || status.shown == nullptr || judge(document, seen) != Sight::kStale) {
    return typed;
  }
  const bool same = finish->verb == FinishVerb::kDone && status.value() == kDone;
  if (same && !status.in_conflict()) return typed;
  const std::string_view author = status.shown->stamp.author;
  return Ask{Doubt::kStaleClick,
             "#" + label + " was set !" + std::string(status.value()) +
                 (author.empty() ? "" : " by @" + std::string(author)) +
                 " after the board showed it to you. If you mean it all the same:",
             {to_text(Command(Finish{finish->verb, {*parse_ref(label)}}))}};
}

}  // namespace slack::incident
