#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::string_view kSeverityWords = "sev severity";

// What follows "sev" in "sev2" or "sev-2", if that is a number.
std::string_view glued_level(const Token& token) {
  std::string_view key = token.key;
  if (token.kind != Kind::kWord || !key.starts_with("sev")) return {};
  key.remove_prefix(key.substr(3).starts_with('-') || key.substr(3).starts_with('=') ? 4 : 3);
  return std::all_of(key.begin(), key.end(), is_digit) ? key : std::string_view{};
}

// The digit of a priority such as "P1", which is another way to write a severity. "p99" has none.
std::string_view priority_level(const Token& token) {
  const std::string_view key = token.key;
  const bool fits =
      token.kind == Kind::kWord && key.size() == 2 && key[0] == 'p' && is_digit(key[1]);
  return fits ? key.substr(1) : std::string_view{};
}

bool announces_severity(const Token& token) {
  return is(token, kSeverityWords) || !glued_level(token).empty();
}

// The severity that a word such as "2", "sev2" or "P2" names. Configured words take precedence.
const Severity* severity_of(const Token& token, const Vocabulary& vocabulary) {
  for (const std::string_view key :
       {std::string_view(token.key), glued_level(token), priority_level(token)}) {
    if (const Severity* severity = severity_called(key, vocabulary)) return severity;
  }
  return nullptr;
}

// Offers `command` with each severity.
template <class WithSeverity>
Reading ask_for_severity(const Vocabulary& vocabulary, std::string message, WithSeverity command) {
  Commands options;
  for (const Severity& severity : vocabulary.severities) {
    command.severity = severity.name;
    options.emplace_back(command);
  }
  return ask(std::move(message), std::move(options));
}

constexpr const char* kUnknownSeverity = "There is no such severity. Which one did you mean?";

// Takes the options off both ends of a declaration. The title is what remains.
class DeclarationScanner {
 public:
  DeclarationScanner(Tokens tokens, const Vocabulary& vocabulary)
      : rest_(tokens), vocabulary_(vocabulary) {}

  Reading scan() {
    while (!rest_.empty() && (take_option(/*front=*/true) || take_option(/*front=*/false) ||
                              take_place() || take_lead() || take_introduction())) {
    }
    declare_.title = text_of(rest_);
    if (unknown_severity_) return ask_for_severity(vocabulary_, kUnknownSeverity, declare_);
    if (declare_ == Declare{} && !has_flag_) return {OpenForm{FormKind::kDeclare}};
    return {std::move(declare_)};
  }

 private:
  // Removes `count` tokens, and the separator between them and the title.
  bool take(std::size_t count, bool front) {
    rest_ = front ? rest_.subspan(count) : rest_.first(rest_.size() - count);
    if (rest_.empty()) return true;
    const Token& next = front ? rest_.front() : rest_.back();
    const bool separator = next.kind == Kind::kDash || next.kind == Kind::kColon || next.raw == ",";
    if (separator && !next.literal)
      rest_ = front ? rest_.subspan(1) : rest_.first(rest_.size() - 1);
    return true;
  }

  bool take_option(bool front) {
    const Token& token = front ? rest_.front() : rest_.back();
    if (token.literal) return false;
    if (token.kind == Kind::kFlag && has_word("new new-channel private here", token.key)) {
      has_flag_ = true;
      if (token.key == "private") declare_.place = Place::kNewPrivateChannel;
      if (token.key.starts_with("new") && declare_.place == Place::kHere)
        declare_.place = Place::kNewChannel;
      return take(1, front);
    }
    if (declare_.severity || unknown_severity_) return false;
    if (rest_.size() >= 2) {
      const Tokens pair = front ? rest_.first(2) : rest_.last(2);
      const bool announced = pair[0].kind != Kind::kUser && has_word(kSeverityWords, pair[0].key);
      if (announced && take_severity(pair[1], pair[1].key)) return take(2, front);
    }
    const std::string_view level = glued_level(token);
    if (!level.empty()) return take_severity(token, level) && take(1, front);
    // In "P2 instances are down sev 1", the priority is part of the title.
    const std::string_view priority = priority_level(token);
    if (!priority.empty() && std::any_of(rest_.begin(), rest_.end(), announces_severity))
      return false;
    return is_code_word(token) && take_severity(token, priority) && take(1, front);
  }

  bool take_severity(const Token& token, std::string_view key) {
    if (const Severity* severity = severity_of(token, vocabulary_)) {
      declare_.severity = severity->name;
    } else if (!key.empty() && std::all_of(key.begin(), key.end(), is_digit)) {
      unknown_severity_ = true;
    }
    return declare_.severity || unknown_severity_;
  }

  // "in a new channel", "in a new private channel" or "in a private channel".
  bool take_place() {
    if (!is(rest_.back(), "channel") || rest_.back().literal) return false;
    Place place = Place::kHere;
    std::size_t count = 1;
    for (; count < rest_.size() && is(rest_[rest_.size() - 1 - count], "a new private"); ++count) {
      const std::string& word = rest_[rest_.size() - 1 - count].key;
      if (word == "private") place = Place::kNewPrivateChannel;
      if (word == "new" && place == Place::kHere) place = Place::kNewChannel;
    }
    if (place == Place::kHere || count == rest_.size() ||
        !is(rest_[rest_.size() - 1 - count], "in"))
      return false;
    declare_.place = place;
    return take(count + 1, /*front=*/false);
  }

  bool take_lead() {
    const Token& user = rest_.back();
    if (declare_.lead || user.kind != Kind::kUser || user.literal || !user.starts_word)
      return false;
    Tokens before = rest_.first(rest_.size() - 1);
    if (!before.empty() && is(before.back(), kPrepositions)) return false;
    declare_.lead = user.key;
    if (!before.empty() && before.back().kind == Kind::kColon)
      before = before.first(before.size() - 1);
    const bool announced = !before.empty() && has_word("lead", before.back().key);
    return take(announced ? rest_.size() - before.size() + 1 : 1, /*front=*/false);
  }

  // "an incident", or the "a" of "declare a sev 1".
  bool take_introduction() {
    const std::size_t article = is(rest_.front(), "a an") ? 1 : 0;
    if (article == rest_.size()) return declare_.severity && take(1, /*front=*/true);
    const Token& word = rest_[article];
    if (article == 1 && (announces_severity(word) || !priority_level(word).empty()))
      return take(1, /*front=*/true);
    return is(word, "incident") && take(article + 1, /*front=*/true);
  }

  Tokens rest_;
  const Vocabulary& vocabulary_;
  Declare declare_;
  bool unknown_severity_ = false;
  bool has_flag_ = false;
};

}  // namespace

const Severity* severity_called(std::string_view key, const Vocabulary& vocabulary) {
  for (const Severity& severity : vocabulary.severities) {
    if (severity.name == key) return &severity;
  }
  for (const Severity& severity : vocabulary.severities) {
    if (!key.empty() && casefold(severity.label) == key) return &severity;
  }
  return nullptr;
}

bool is_code_word(const Token& token) {
  return token.kind == Kind::kWord && is_letter(token.key.front()) && is_digit(token.key.back());
}

const Severity* severity_phrase(Tokens tokens, const Vocabulary& vocabulary) {
  const bool announced = tokens.size() > 1 && is(tokens.front(), kSeverityWords);
  if (announced) tokens = tokens.subspan(1);
  if (tokens.empty() || !(announced || is_code_word(tokens.front()))) return nullptr;
  return means_incident(tokens.subspan(1)) ? severity_of(tokens.front(), vocabulary) : nullptr;
}

Match read_declaration(const Call& call) {
  return DeclarationScanner(call.arguments, call.input.vocabulary).scan();
}

Match read_severity(const Call& call) {
  const Vocabulary& vocabulary = call.input.vocabulary;
  const Tokens rest = skip(call.arguments, "to is now");
  if (rest.empty())
    return ask_for_severity(vocabulary, "Which severity should the incident have?", SetIncident{});
  const Token& level = rest.front();
  const Severity* severity = severity_called(casefold(text_of(rest)), vocabulary);
  if (severity != nullptr) return Reading{SetIncident{.severity = severity->name}};
  severity = severity_of(level, vocabulary);
  if (severity == nullptr) severity = severity_called("sev" + level.key, vocabulary);
  const Tokens after = skip(rest.subspan(1));
  const bool alone = skip(after, "now").empty();
  if (severity == nullptr) {
    if (!alone) return std::nullopt;
    return ask_for_severity(vocabulary, kUnknownSeverity, SetIncident{});
  }
  const SetIncident set{.severity = severity->name};
  if (alone) return Reading{set};
  Commands options{set};
  Reading declaration = DeclarationScanner(after, vocabulary).scan();
  if (Declare* declare = std::get_if<Declare>(&declaration.command)) {
    declare->severity = severity->name;
    options.push_back(std::move(declaration.command));
  }
  return ask_or_add(call.input, std::move(options));
}

}  // namespace slack::incident::grammar
