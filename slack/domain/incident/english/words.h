// The small classes of English words that the parser knows besides verbs. Each is a list of keys,
// separated by spaces.
#pragma once

#include <cstddef>
#include <string_view>

#include "slack/domain/incident/english/tokens.h"

namespace slack::incident::grammar {

inline constexpr std::string_view kTaskNouns = "task tasks item items todo todos";
inline constexpr std::string_view kArticles = "a an the this that";
inline constexpr std::string_view kCourtesies = "please pls plz thanks thx ty";
inline constexpr std::string_view kInterjections = "ok okay yes yep hey hi";
// Start a request: "@ann can you check the logs".
inline constexpr std::string_view kRequests = "please pls plz can could would you";
// Add nothing to a command that is otherwise complete: "mark task 3 as done now".
inline constexpr std::string_view kFillers =
    "and to is are was has been as now just the it number with for of on over back i i'm i'll "
    "i've we both";
// A user after one of these is part of the sentence: "escalate to @ann".
inline constexpr std::string_view kPrepositions =
    "about after against and at before behind by cc for from like of on or per than to via w/ with "
    "without";
// Verbs whose object is a person: "page @ann".
inline constexpr std::string_view kContactVerbs =
    "add alert ask assign call contact dm email give help inform invite join let mail message "
    "notify "
    "page ping remind send show tell text thank wake";
// Show that a text is a statement and not an instruction.
inline constexpr std::string_view kStatementWords =
    "is are was were has have had we we're we've it's still said";
// Continue a number that is a quantity: "3 of 5 shards", "2 more", "3 min".
inline constexpr std::string_view kQuantityWords =
    "of out or and to more fewer other percent % x ms sec min hr hrs hour day kb mb gb tb";
// Complete a verb without changing its meaning: "close out 3".
inline constexpr std::string_view kParticles = "out up off";
inline constexpr std::string_view kNegations = "not no isn't aren't";
// After a negation, these say that a task can be canceled.
inline constexpr std::string_view kNeedWords = "need needed necessary required relevant";
// Say the same without a negation.
inline constexpr std::string_view kObsoleteWords = "obsolete unnecessary unneeded duplicate dupe";
// Say that an incident is over: "all clear".
inline constexpr std::string_view kRecoveryWords = "clear good fixed recovered resolved";
// The roles that are recognized without the verb `role`.
inline constexpr std::string_view kRoleNames =
    "comms communications ops operations scribe liaison deputy";
inline constexpr std::string_view kNobodyWords = "none nobody noone no-one unassigned";

[[nodiscard]] bool has_word(std::string_view words, std::string_view word);

// Whether `token` is one of `words`.
[[nodiscard]] inline bool is(const Token& token, std::string_view words) {
  return token.kind == Kind::kWord && has_word(words, token.key);
}

// Whether any token is one of `words`.
[[nodiscard]] bool has_any(Tokens tokens, std::string_view words);

// Whether `token` is punctuation, an emoji or a courtesy, which a command may end with.
[[nodiscard]] bool is_padding(const Token& token);

// Removes padding and `words` from the front.
[[nodiscard]] Tokens skip(Tokens tokens, std::string_view words = {});

// Whether `token` consists of digits and signs, such as "-1", "#0" or "1.5".
[[nodiscard]] bool is_numeric(const Token& token);

// Whether `token` looks like a plural or a third-person verb: "hosts", "fixes".
[[nodiscard]] bool ends_in_s(const Token& token);

// Whether the words differ by one inserted, missing or changed letter, or by two swapped ones.
[[nodiscard]] bool one_edit_apart(std::string_view a, std::string_view b);

}  // namespace slack::incident::grammar
