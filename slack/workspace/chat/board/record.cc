#include "slack/workspace/chat/board/record.h"

#include <algorithm>

#include "crdt/base/byte_io.h"
#include "crdt/document/path.h"
#include "crdt/types/add_wins_set.h"
#include "crdt/types/mv_register.h"
#include "slack/base/ids/slack_id.h"
#include "slack/workspace/outbound/web_api.h"

namespace slack::chat {
namespace {

constexpr std::uint8_t kForm = 1;  // Another form of the bytes takes another number.
constexpr std::size_t kFailureBytesMax = 80;

const crdt::AddWinsSet kPosted("b/posted");
const crdt::AddWinsSet kIntents("b/intent");
const crdt::AddWinsSet kUpdating("b/updating");
const crdt::AddWinsSet kRetired("b/retired");
const crdt::AddWinsSet kToUnpin("b/unpin");
const crdt::AddWinsSet kFailed("b/failed");
const crdt::MvRegister kShown("b/shown");
const crdt::MvRegister kPinned("b/pinned");
const crdt::MvRegister kInvited("b/invited");
const crdt::MvRegister kSuperseded("b/superseded");

// Skips paths that are not in canonical form, because remove() could never remove them.
std::vector<std::string> ids_in(const crdt::AddWinsSet& set, const crdt::Document& document) {
  std::vector<std::string> ids = set.elements(document);
  std::erase_if(ids, [&](const std::string& id) { return !set.contains(document, id); });
  return ids;
}

std::vector<std::string> boards_in(const crdt::AddWinsSet& set, const crdt::Document& document) {
  std::vector<std::string> boards = ids_in(set, document);
  std::erase_if(boards, [](const std::string& ts) { return !is_ts(ts); });
  std::sort(boards.begin(), boards.end());
  return boards;
}

void remove_if_present(const crdt::AddWinsSet& set, crdt::Edit& edit, std::string_view element) {
  if (set.contains(edit.document(), element)) set.remove(edit, element);
}

crdt::WallTime written_at(const crdt::Leaf& leaf) {
  return crdt::WallTime(
      std::chrono::microseconds(std::max(leaf.timestamp, crdt::kCreationTimestamp).micros));
}

std::optional<BoardFailure> decode_failure(const crdt::Leaf& leaf) {
  crdt::ByteReader in(leaf.value);
  BoardFailure failure;
  failure.error = in.length_prefixed();
  failure.scope = in.length_prefixed();
  failure.version = in.number();
  failure.since = written_at(leaf);
  return in.bad() ? std::nullopt : std::optional(std::move(failure));
}

}  // namespace

crdt::Bytes encode(const Shown& shown) {
  crdt::ByteWriter out;
  out.byte(kForm).number(shown.version).number(shown.hash).byte(shown.partitioned ? 1 : 0);
  return out.length_prefixed(shown.ts).length_prefixed("").take();
}

std::optional<Shown> decode_shown(crdt::BytesView bytes) {
  crdt::ByteReader in(bytes);
  if (in.byte() != kForm) return std::nullopt;
  Shown shown;
  shown.version = in.number();
  shown.hash = in.number();
  shown.partitioned = in.byte() != 0;
  shown.ts = in.length_prefixed();
  // Release 0.1.0 stored the error that had prevented drawing. Such a board shows no known state.
  if (!in.length_prefixed().empty()) shown.version = shown.hash = 0;
  return in.at_end() ? std::optional(std::move(shown)) : std::nullopt;
}

BoardRecord read_board_record(const crdt::Document& document) {
  BoardRecord record;
  record.posted = boards_in(kPosted, document);
  std::erase_if(record.posted, [&](const auto& ts) { return kRetired.contains(document, ts); });
  record.retired = boards_in(kRetired, document);
  record.to_unpin = boards_in(kToUnpin, document);
  record.updating = ids_in(kUpdating, document);
  for (const std::string& id : ids_in(kIntents, document)) {
    record.intents[id] = written_at(document.at(kIntents.path(id)).back());
  }
  for (const std::string& method : ids_in(kFailed, document)) {
    const auto failure = decode_failure(*document.winner(kFailed.path(method)));
    if (failure) record.failures[method] = *failure;
  }
  const auto shown = kShown.values(document);
  if (shown.size() == 1) record.shown = decode_shown(shown.front()->value);
  const crdt::Leaf* pinned = kPinned.winner(document);
  if (pinned != nullptr) record.pinned = pinned->value;
  if (const crdt::Leaf* invited = kInvited.winner(document)) record.invited = written_at(*invited);
  if (const crdt::Leaf* unpinned = kSuperseded.winner(document))
    record.superseded = unpinned->value;
  return record;
}

void note_intent(crdt::Edit& edit, std::string_view id) { kIntents.add(edit, id); }
void end_intent(crdt::Edit& edit, std::string_view id) { kIntents.remove(edit, id); }
void note_posted(crdt::Edit& edit, std::string_view ts) { kPosted.add(edit, ts); }
void note_updating(crdt::Edit& edit, std::string_view id) { kUpdating.add(edit, id); }
void end_updating(crdt::Edit& edit, std::string_view id) { kUpdating.remove(edit, id); }
void note_to_unpin(crdt::Edit& edit, std::string_view ts) { kToUnpin.add(edit, ts); }
void note_shown(crdt::Edit& edit, const Shown& shown) { kShown.write(edit, encode(shown)); }
void note_pinned(crdt::Edit& edit, std::string_view ts) { kPinned.write(edit, std::string(ts)); }

void note_superseded(crdt::Edit& edit) {
  if (kSuperseded.winner(edit.document()) == nullptr) kSuperseded.write(edit, "");
}

void note_retired(crdt::Edit& edit, std::string_view ts) {
  kPosted.remove(edit, ts);
  kRetired.add(edit, ts);
}

void note_gone(crdt::Edit& edit, std::string_view ts) {
  for (const auto* set : {&kPosted, &kRetired, &kToUnpin}) remove_if_present(*set, edit, ts);
}

void note_unpinned(crdt::Edit& edit, std::string_view ts) {
  kToUnpin.remove(edit, ts);
  if (kSuperseded.winner(edit.document()) != nullptr) kSuperseded.write(edit, std::string(ts));
  const crdt::Leaf* pinned = kPinned.winner(edit.document());
  if (pinned != nullptr && pinned->value == ts) kPinned.clear(edit);
}

void note_invited(crdt::Edit& edit) {
  kInvited.write(edit, "");
  for (const auto method : {kPostMessage, kUpdateMessage, kAddPin, kJoinChannel}) {
    clear_failure(edit, method);
  }
}

bool note_failure(crdt::Edit& edit, std::string_view method, const BoardFailure& failure) {
  crdt::Bytes value = crdt::ByteWriter()
                          .length_prefixed(failure.error.substr(0, kFailureBytesMax))
                          .length_prefixed(failure.scope.substr(0, kFailureBytesMax))
                          .number(failure.version)
                          .take();
  const crdt::Leaf* recorded = edit.document().winner(kFailed.path(method));
  if (recorded != nullptr && recorded->value == value) return false;
  kFailed.add(edit, method, std::move(value));
  return true;
}

void clear_failure(crdt::Edit& edit, std::string_view method) {
  remove_if_present(kFailed, edit, method);
}

}  // namespace slack::chat
