#include "slack/incident/board/record.h"

#include <algorithm>

#include "crdt/base/byte_io.h"
#include "crdt/document/path.h"
#include "crdt/types/add_wins_set.h"
#include "crdt/types/mv_register.h"
#include "slack/outbound/web_api.h"

namespace slack::incident {
namespace {

constexpr std::uint8_t kForm = 1;  // Another form of the bytes takes another number.
constexpr std::size_t kTroubleBytesMax = 80;

const crdt::AddWinsSet kPosted("b/posted");
const crdt::AddWinsSet kIntents("b/intent");
const crdt::MvRegister kShown("b/shown");
const crdt::MvRegister kPinned("b/pinned");

}  // namespace

crdt::Bytes encode(const Shown& shown) {
  const std::string_view trouble = std::string_view(shown.trouble).substr(0, kTroubleBytesMax);
  crdt::ByteWriter out;
  out.octet(kForm).number(shown.version).number(shown.hash).octet(shown.split ? 1 : 0);
  return out.short_run(shown.ts).short_run(trouble).take();
}

std::optional<Shown> decode_shown(crdt::BytesView bytes) {
  crdt::ByteReader in(bytes);
  if (in.octet() != kForm) return std::nullopt;
  Shown shown;
  shown.version = in.number();
  shown.hash = in.number();
  shown.split = in.octet() != 0;
  shown.ts = in.short_run();
  shown.trouble = in.short_run();
  return in.at_end() ? std::optional(std::move(shown)) : std::nullopt;
}

BoardRecord read_board_record(const crdt::Document& document) {
  BoardRecord record;
  // Peers write these: what names no message is none.
  for (std::string& ts : kPosted.elements(document)) {
    if (is_ts(ts)) record.posted.push_back(std::move(ts));
  }
  std::sort(record.posted.begin(), record.posted.end());
  crdt::for_each_below(document, "b/intent", [&](const auto& path, auto siblings, auto rest) {
    std::string id = crdt::unescape_part(rest);
    // What end_intent() would not find would be looked up for ever.
    if (kIntents.path(id) != path) return;
    record.intents.push_back({std::move(id), std::max(siblings.back().rank, crdt::kLowestRank)});
  });
  const auto shown = kShown.values(document);
  if (!shown.empty()) record.shown_at = std::max(shown.front()->rank, crdt::kLowestRank);
  if (shown.size() == 1) record.shown = decode_shown(shown.front()->value);
  const crdt::Leaf* pinned = kPinned.winner(document);
  if (pinned != nullptr) record.pinned = pinned->value;
  return record;
}

BoardStep next_step(const BoardRecord& record, std::uint64_t version, bool split) {
  using Kind = BoardStep::Kind;
  const bool tried = record.shown && record.shown->version == version;
  if (tried && !record.shown->trouble.empty()) return {};
  if (!record.intents.empty()) return {Kind::kLookUp, record.intents.front().id};
  if (record.posted.empty()) return {Kind::kPost, {}};
  if (record.posted.size() > 1) return {Kind::kDelete, record.posted.back()};
  const std::string& board = record.posted.front();
  // What was drawn on one side of a split says so until the sides have met.
  const bool drawn = tried && record.shown->ts == board && (!record.shown->split || split);
  if (!drawn) return {Kind::kDraw, board};
  if (record.pinned != board) return {Kind::kPin, board};
  return {};
}

void note_intent(crdt::Edit& edit, std::string_view id) { kIntents.add(edit, id); }
void end_intent(crdt::Edit& edit, std::string_view id) { kIntents.remove(edit, id); }
void note_posted(crdt::Edit& edit, std::string_view ts) { kPosted.add(edit, ts); }
void note_gone(crdt::Edit& edit, std::string_view ts) { kPosted.remove(edit, ts); }
void note_shown(crdt::Edit& edit, const Shown& shown) { kShown.write(edit, encode(shown)); }
void note_pinned(crdt::Edit& edit, std::string_view ts) { kPinned.write(edit, std::string(ts)); }

}  // namespace slack::incident
