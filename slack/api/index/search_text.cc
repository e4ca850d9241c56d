#include "slack/api/index/search_text.h"

#include <algorithm>
#include <bit>

#include "crdt/base/hash64.h"
#include "slack/incident/grammar/verbs.h"
#include "slack/incident/model/messages.h"
#include "slack/incident/model/notes.h"
#include "slack/incident/model/postmortem_parts.h"
#include "slack/incident/model/tasks.h"
#include "slack/outbound/mrkdwn.h"
#include "slack/text/unicode.h"

namespace slack::api {
namespace {

// With three to six bits for each run, a quarter of the bits or less are set. A word of six letters
// then passes fewer than 1% of the filters that lack it.
constexpr std::size_t kFilterBitsPerRun = 3;
constexpr std::size_t kFilterBytesMax = 8 << 10;
constexpr std::size_t kExcerptWordsBefore = 6;
constexpr std::size_t kExcerptBytesMax = 200;

std::string searched_text(const Passage& passage) {
  const bool plain = passage.markup.find_first_of("<&") == std::string::npos;
  return plain ? casefold(passage.markup) : casefold(plain_text(passage.markup));
}

void add_run_hashes(std::string_view text, std::vector<std::uint32_t>& hashes) {
  std::uint32_t run = 0;
  std::size_t length = 0;
  for (const char c : text) {
    run = (run << 8 | static_cast<unsigned char>(c)) & 0xff'ffff;
    length = c == ' ' ? 0 : length + 1;
    if (length >= 3) hashes.push_back(static_cast<std::uint32_t>(crdt::mix64(run)));
  }
}

}  // namespace

std::vector<Passage> passages_of(const ChannelId& id, const crdt::Document& document,
                                 const IncidentSummary& summary, const History& history) {
  std::vector<Passage> passages;
  std::size_t bytes = 0;
  const auto add = [&](PassageKind kind, std::string_view markup, std::string_view label = {}) {
    bytes += markup.size();
    if (markup.empty() || bytes > kSearchedBytesMax) return;
    passages.push_back({kind, std::string(label), std::string(markup)});
  };
  add(PassageKind::kTitle, summary.title);
  add(PassageKind::kName, escape(id.name() + ' ' + summary.channel + " #" + summary.channel_name));
  for (const std::string_view section : kPostmortemSections) {
    add(PassageKind::kPostmortem, section_markup(document, section), section);
  }
  const TaskList list = read_tasks(document);
  for (const Task& task : list.tasks) {
    if (!task.removed) add(PassageKind::kTask, task.markup(), task.label());
  }
  const std::string_view update = read_field(document, FieldId{FieldKind::kUpdate}.path()).value();
  add(PassageKind::kUpdate, update);
  for (const TrackedMessage& message : read_messages(document)) {
    if (message.pinned && message.content && !message.content->deleted)
      add(PassageKind::kMessage, message.content->text);
  }
  const std::vector<RecordedNote> notes = read_notes(history);
  for (auto note = notes.rbegin(); note != notes.rend(); ++note) {
    if (!note->removed) add(PassageKind::kNote, note->added.after);
  }
  const std::set<crdt::RequestId> undone = undone_requests(history);
  for (auto activity = history.rbegin(); activity != history.rend(); ++activity) {
    for (const Event& event : activity->events) {
      if (event.type == EventType::kAlertFired) add(PassageKind::kAlert, event.after);
      if (event.type == EventType::kUpdatePosted && event.after != update &&
          !undone.contains(activity->request)) {
        add(PassageKind::kUpdate, event.after);
      }
    }
  }
  return passages;
}

std::string search_filter_of(const std::vector<Passage>& passages) {
  std::vector<std::uint32_t> hashes;
  for (const Passage& passage : passages) add_run_hashes(searched_text(passage), hashes);
  std::ranges::sort(hashes);
  hashes.erase(std::unique(hashes.begin(), hashes.end()), hashes.end());
  const std::size_t bytes = std::bit_ceil(hashes.size() * kFilterBitsPerRun / 8 + 1);
  std::string filter(std::min(bytes, kFilterBytesMax), '\0');
  for (const std::uint32_t hash : hashes) {
    char& byte = filter[(hash >> 3) & (filter.size() - 1)];
    byte = static_cast<char>(byte | 1 << (hash & 7));
  }
  return filter;
}

SearchQuery::SearchQuery(std::string_view text) {
  const std::string folded = casefold(text);
  for (const std::string_view word : grammar::split(folded, ' ')) {
    if (!word.empty()) words_.emplace_back(word);
  }
  add_run_hashes(folded, hashes_);
}

bool SearchQuery::may_match(std::string_view filter) const {
  return !filter.empty() && std::ranges::all_of(hashes_, [&](std::uint32_t hash) {
    return (filter[(hash >> 3) & (filter.size() - 1)] & 1 << (hash & 7)) != 0;
  });
}

std::vector<Passage> SearchQuery::find(const std::vector<Passage>& passages) const {
  std::vector<std::string_view> missing(words_.begin(), words_.end());
  std::vector<Passage> found;
  for (const Passage& passage : passages) {
    const std::string text = searched_text(passage);
    const auto occurs = [&](std::string_view word) { return text.find(word) != std::string::npos; };
    if (std::erase_if(missing, occurs) > 0) found.push_back(passage);
    if (missing.empty()) return found;
  }
  return {};
}

// Case folding changes lengths, so the text is compared word by word.
std::string SearchQuery::excerpt_of(std::string_view plain) const {
  const std::vector<std::string_view> parts = grammar::split(plain, ' ');
  const auto first = std::ranges::find_if(parts, [&](std::string_view part) {
    const std::string folded = casefold(part);
    return std::ranges::any_of(
        words_, [&](const std::string& word) { return folded.find(word) != std::string::npos; });
  });
  const auto match = first == parts.end() ? 0 : static_cast<std::size_t>(first - parts.begin());
  const bool fits = plain.size() <= kExcerptBytesMax;
  std::size_t next = fits ? 0 : match - std::min(match, kExcerptWordsBefore);
  std::string excerpt = next > 0 ? "…" : "";
  for (; next < parts.size() && (next <= match || excerpt.size() <= kExcerptBytesMax); ++next) {
    if (!parts[next].empty()) excerpt.append(excerpt.empty() ? "" : " ").append(parts[next]);
  }
  return next < parts.size() ? excerpt + " …" : excerpt;
}

}  // namespace slack::api
