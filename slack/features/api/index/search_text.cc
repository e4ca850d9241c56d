#include "slack/features/api/index/search_text.h"

#include <algorithm>
#include <array>
#include <bitset>
#include <cstring>

#include "crdt/base/hash64.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/grammar/verbs.h"
#include "slack/domain/incident/model/messages.h"
#include "slack/domain/incident/model/notes.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/model/tasks.h"

namespace slack::api {
namespace {

// Each run sets two bits, so a third of the bits are set. A run then passes one in nine of the
// filters that lack it.
constexpr std::size_t kFilterBitsPerRun = 5;
constexpr std::size_t kRunBytesMax = 3;
constexpr std::size_t kFilterBytesMax = 8 << 10;
constexpr std::size_t kExcerptWordsBefore = 6;
constexpr std::size_t kExcerptBytesMax = 200;

std::string searched_text(const Passage& passage) {
  const bool plain = passage.markup.find_first_of("<&") == std::string::npos;
  return plain ? casefold(passage.markup) : casefold(plain_text(passage.markup));
}

// Calls `visit` with the hash of each run of one to kRunBytesMax bytes within a word.
void for_each_run_hash(std::string_view text, const auto& visit) {
  std::uint64_t recent = 0;
  std::size_t length = 0;
  for (const char c : text) {
    recent = recent << 8 | static_cast<unsigned char>(c);
    length = c == ' ' ? 0 : std::min(length + 1, kRunBytesMax);
    for (std::size_t bytes = 1; bytes <= length; ++bytes) {
      const std::uint64_t top = std::uint64_t{1} << 8 * bytes;
      visit(crdt::mix64(top | (recent & (top - 1))));
    }
  }
}

// Returns the positions of a run's bits in a filter of this many bytes. The size is a salt. Without
// one, a run that shares its bits with frequent runs would pass nearly all filters.
std::array<std::size_t, 2> filter_bits_of(std::uint64_t run, std::size_t bytes) {
  const std::uint64_t hash = crdt::mix64(run + bytes);
  return {(hash >> 32) * bytes * 8 >> 32, (hash & 0xffff'ffff) * bytes * 8 >> 32};
}

// Several times faster than find() if the word's first letter is frequent.
bool has_searched_word(std::string_view text, std::string_view word) {
  return ::memmem(text.data(), text.size(), word.data(), word.size()) != nullptr;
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
  // They come last, because an alert's text shows more of a match. Their size has its own limit.
  if (!summary.service.empty())
    passages.push_back({PassageKind::kLabel, "service", escape("service=" + summary.service)});
  for (const auto& [name, value] : summary.labels)
    passages.push_back({PassageKind::kLabel, name, escape(crdt::concat(name, "=", value))});
  return passages;
}

std::string searched_text_of(const std::vector<Passage>& passages) {
  std::string text;
  for (const Passage& passage : passages) text.append(searched_text(passage)).append(" ");
  return text;
}

std::string search_filter_of(std::string_view text) {
  std::bitset<kFilterBytesMax * 8> seen;  // Counts the different runs closely enough.
  for_each_run_hash(text, [&](std::uint64_t hash) { seen[hash % seen.size()] = true; });
  std::string filter(std::min(seen.count() * kFilterBitsPerRun / 8 + 1, kFilterBytesMax), '\0');
  for_each_run_hash(text, [&](std::uint64_t hash) {
    for (const std::size_t bit : filter_bits_of(hash, filter.size()))
      filter[bit / 8] = static_cast<char>(filter[bit / 8] | 1 << bit % 8);
  });
  return filter;
}

SearchQuery::SearchQuery(std::string_view text) {
  std::string folded = casefold(text);
  for (const std::string_view quote : {"\"", "“", "”"}) {
    for (std::size_t at = folded.find(quote); at != folded.npos; at = folded.find(quote))
      folded.replace(at, quote.size(), " ");
  }
  for (const std::string_view word : grammar::split(folded, ' ')) {
    if (!word.empty()) words_.emplace_back(word);
  }
  for_each_run_hash(folded, [&](std::uint64_t hash) { hashes_.push_back(hash); });
}

bool SearchQuery::may_match(std::string_view filter) const {
  if (filter.empty()) return false;
  for (const std::uint64_t hash : hashes_) {
    for (const std::size_t bit : filter_bits_of(hash, filter.size())) {
      if ((filter[bit / 8] & 1 << bit % 8) == 0) return false;
    }
  }
  return true;
}

bool SearchQuery::matches(std::string_view text) const {
  return std::ranges::all_of(
      words_, [&](const std::string& word) { return has_searched_word(text, word); });
}

std::vector<Passage> SearchQuery::find(const std::vector<Passage>& passages) const {
  std::vector<std::string_view> missing(words_.begin(), words_.end());
  std::vector<Passage> found;
  for (const Passage& passage : passages) {
    const std::string text = searched_text(passage);
    const auto occurs = [&](std::string_view word) { return has_searched_word(text, word); };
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
    return std::ranges::any_of(words_,
                               [&](const std::string& word) { return folded.contains(word); });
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
