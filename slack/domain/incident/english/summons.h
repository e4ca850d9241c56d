// Finds a request for people in a sentence: "get the payments team in here".
//
// A team and its system often share a name. The name means people if it is the first thing that its
// clause names, describes no other noun, and the verb is one that is done to people. So "get
// checkout" asks for people, and "get checkout logs" and "restart checkout" do not.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "slack/domain/incident/english/tokens.h"

namespace slack::incident::grammar {

using Names = std::span<const std::string>;

struct Summons {
  enum class Purpose {
    kFetch,     // "wake @ann"
    kEscalate,  // "try the next person"
    kPassOn,    // "give this to payments"
  };

  Purpose purpose = Purpose::kFetch;
  const Token* whom = nullptr;  // A user or a name. Null for "someone" or "the network team".
  Tokens rest{};                // What the clause says after the people.
};

// `names` are those of teams, in lower case. A request that is negated or reported does not count.
[[nodiscard]] std::optional<Summons> find_summons(Tokens tokens, Names names);

// The one of `names` that the token means, or nullptr. "Payments'" and "paymnts" mean "payments".
[[nodiscard]] const std::string* name_meant_by(const Token& token, Names names);

// Whether the token names neither a system nor a piece of work, as "the", "here" and "asap" do.
[[nodiscard]] bool is_small_word(const Token& token);

// The number of tokens of an "on call" or "on-call" at the front, or 0.
[[nodiscard]] std::size_t on_call_size(Tokens tokens);

}  // namespace slack::incident::grammar
