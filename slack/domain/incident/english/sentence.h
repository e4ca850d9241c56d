// Tells from the form of an English sentence what kind of sentence it is.
#pragma once

#include <vector>

#include "slack/domain/incident/english/tokens.h"

namespace slack::incident::grammar {

enum class SentenceForm {
  kInstruction,  // "purge the queue", "we need to rotate the keys", "todo: new certificate"
  kQuestion,     // "who is on 3", "rolled back?"
  kChatter,      // "thanks", "I can't look now", "rolling back"
  kStatement,    // "the cache is warm", "deploy 4127 failed"
  kLabeled,      // "root cause: the pool was exhausted"
  kWord,         // "dns"
  kPhrase,       // A fault, or none of the above: "zone b is down", "disk full on db-3"
};

[[nodiscard]] SentenceForm form_of(Tokens tokens);

// Splits at punctuation and at words such as "and". No clause is empty.
[[nodiscard]] std::vector<Tokens> clauses_of(Tokens tokens);
// Whether the token at `at` is a comma, a dash or a colon, other than the colon of "13:40".
[[nodiscard]] bool is_clause_break(Tokens tokens, std::size_t at);

// Whether the word is a common verb of work, such as "restart".
[[nodiscard]] bool is_work_verb(const Token& token);
// Whether the word is a verb that has a subject, such as "is" or "looks".
[[nodiscard]] bool is_finite_verb(const Token& token);
// Whether the word only connects or points to others, as "the", "to" and "is" do.
[[nodiscard]] bool is_function_word(const Token& token);
// Includes contractions such as "can't".
[[nodiscard]] bool is_negation(const Token& token);

}  // namespace slack::incident::grammar
