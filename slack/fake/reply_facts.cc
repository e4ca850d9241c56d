#include "slack/fake/reply_facts.h"

#include <algorithm>
#include <charconv>

#include "slack/base/markup/reply_phrases.h"

namespace slack::fake {
namespace {

// Returns what follows the first occurrence of `words`.
std::optional<std::string_view> text_after(std::string_view body, std::string_view words) {
  const std::size_t at = body.find(words);
  if (at == std::string_view::npos) return std::nullopt;
  return body.substr(at + words.size());
}

std::optional<std::size_t> read_tasks_known(std::string_view body) {
  for (const char* plural : {"", "s"}) {
    const auto rest = text_after(body, std::string(phrase::kTask) + plural + phrase::kOfTotal);
    if (!rest) continue;
    std::size_t count = 0;
    std::from_chars(rest->data(), rest->data() + rest->size(), count);
    return count;
  }
  return std::nullopt;
}

std::optional<std::uint32_t> read_unknown_number(std::string_view body) {
  const auto rest = text_after(body, phrase::kNoSuchTask);
  if (!rest) return std::nullopt;
  std::uint32_t number = 0;
  const char* const end = rest->data() + rest->size();
  const auto [next, error] = std::from_chars(rest->data(), end, number);
  const bool has_suffix = next != end && *next >= 'a' && *next <= 'z';
  return error == std::errc{} && !has_suffix ? std::optional(number) : std::nullopt;
}

}  // namespace

ReplyFacts read_reply(std::string_view body) {
  const auto has = [&](std::string_view words) { return text_after(body, words).has_value(); };
  const std::string text_key = R"("text":")";
  ReplyFacts facts;
  if (const auto rest = text_after(body, text_key + phrase::kAdded + phrase::kLabelBegin)) {
    facts.added_label = rest->substr(0, rest->find(phrase::kLabelEnd));
  }
  if (std::ranges::any_of(phrase::kRefusals, has)) {
    facts.kind = ReplyKind::kRefused;
  } else if (facts.added_label || has(text_key + phrase::kChanged + ' ')) {
    facts.kind = ReplyKind::kChanged;
  }
  facts.tasks_known = read_tasks_known(body);
  facts.unknown_number = read_unknown_number(body);
  if (const auto rest = text_after(body, std::string(phrase::kSameSecond) + phrase::kKept)) {
    facts.tie_winner = *rest;
  }
  facts.asks_which_task = has(phrase::kSharedNumber);
  facts.already_set = has(phrase::kAlready);
  facts.conflict_resolved = has(phrase::kSeveralValues);
  facts.partitioned = has(phrase::kPartitioned);
  facts.read_only = has(phrase::kReadOnly);
  return facts;
}

}  // namespace slack::fake
