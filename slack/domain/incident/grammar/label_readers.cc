// Reads `service` and `label`.
#include <algorithm>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kServicesOfferedMax = 4;

bool is_label_word(const Token& token) { return is(token, "label labels tag tags"); }

// "service checkout is down" is a task.
Match read_service(const Input& input, Tokens rest) {
  rest = skip(rest, "is to");
  if (rest.size() > 1 || (rest.size() == 1 && rest[0].kind != Kind::kWord)) return std::nullopt;
  if (rest.size() == 1 && is(rest[0], "none")) return Reading{SetService{}};
  std::vector<std::string> names = input.vocabulary.on_call_names().services;
  const std::string typed = rest.empty() ? "" : rest[0].key;
  if (std::ranges::contains(names, typed)) return Reading{SetService{typed}};
  if (names.empty() && !rest.empty()) return std::nullopt;
  if (names.empty()) return ask("Your Muster operator has not set up any services.");
  if (const std::string nearest = nearest_of(typed, names); !nearest.empty()) names = {nearest};
  names.resize(std::min(names.size(), kServicesOfferedMax));
  Commands options;
  for (std::string& name : names) options.emplace_back(SetService{std::move(name)});
  if (rest.empty()) return ask("Which service is this incident about?", std::move(options));
  return ask_or_add(input, std::move(options),
                    "There is no service " + in_quotes(rest[0].raw) + '.');
}

// Reads "region=eu, type=data loss". A word with "=" starts the next label.
std::optional<SetLabels> read_assignments(std::string_view text) {
  SetLabels command;
  std::string* value = nullptr;
  for (const std::string_view word : split(text, ' ')) {
    const std::string_view name = word.substr(0, word.find('='));
    if (name.size() < word.size() && is_name(name)) {
      if (value != nullptr && value->ends_with(',')) value->pop_back();
      value = &command.labels[to_lower(name)];
      *value = word.substr(name.size() + 1);
    } else if (value == nullptr) {
      return std::nullopt;
    } else if (!word.empty()) {
      value->append(value->empty() ? "" : " ").append(word);
    }
  }
  return command.labels.empty() ? std::nullopt : std::optional(command);
}

// Reads "region: eu" and "region = eu". A declared field needs no sign, and its choice no name.
std::optional<SetLabels> read_one_label(const Input& input, Tokens rest) {
  const std::string text = plain_text(text_of(rest));
  const std::size_t sign = text.find_first_of(":=");
  const std::string name = to_lower(trim(std::string_view(text).substr(0, sign)));
  if (sign != text.npos && is_name(name) && text.compare(sign, 3, "://") != 0)
    return SetLabels{{{name, std::string(trim(std::string_view(text).substr(sign + 1)))}}};
  std::vector<SetLabels> found;
  for (const auto& [field, choices] : input.vocabulary.label_choices()) {
    const Tokens after = skip(rest.subspan(1), "is to as");
    if (rest[0].key == field && !after.empty())
      return SetLabels{
          {{field, after.size() == 1 && is(after[0], "none") ? "" : plain_text(text_of(after))}}};
    for (const std::string& choice : choices) {
      if (casefold(choice) == casefold(text)) found.push_back({{{field, choice}}});
    }
  }
  return found.size() == 1 ? std::optional(found.front()) : std::nullopt;
}

// A label that is almost a field would select no playbook.
Match reading_or_correction(const Input& input, SetLabels command) {
  const auto choices = input.vocabulary.label_choices();
  SetLabels corrected;
  for (const auto& [name, value] : command.labels) {
    std::vector<std::string> fields;
    for (const auto& [field, values] : choices) {
      const auto is_value = [&typed = value](auto& one) {
        return casefold(one) == casefold(typed);
      };
      if (std::ranges::any_of(values, is_value)) fields.push_back(field);
    }
    const std::string nearest = choices.contains(name) ? "" : nearest_of(name, fields);
    corrected.labels[nearest.empty() ? name : nearest] = value;
  }
  if (corrected == command) return Reading{std::move(command)};
  return ask("That is almost the name of a field.", {std::move(corrected)});
}

// Takes the names of labels, or the choice of a field.
Match read_removed_labels(const Input& input, Tokens rest) {
  SetLabels command;
  for (const Token& token : rest) {
    if (is(token, "and") || is_padding(token)) continue;
    if (!is_name(token.key)) return std::nullopt;
    const auto by_choice = read_one_label(input, {&token, 1});
    command.labels[by_choice ? by_choice->labels.begin()->first : token.key] = "";
  }
  return command.labels.empty() ? std::nullopt : Match(Reading{std::move(command)});
}

// "label the cables" is a task.
Match read_labels(const Input& input, Tokens rest) {
  constexpr const char* kHint = "To set a label, type `label region=eu`.";
  if (rest.empty()) return ask(std::string("The summary shows the labels. ") + kHint, {Show{}});
  auto command = read_assignments(plain_text(text_of(rest)));
  if (!command) command = read_one_label(input, rest);
  if (command) return reading_or_correction(input, *std::move(command));
  return rest.size() == 1 ? Match(ask_or_add(input, {}, kHint)) : std::nullopt;
}

}  // namespace

Match read_label_command(const Input& input, Tokens tokens) {
  const bool removes = is(tokens[0], "remove delete clear");
  const Tokens named = removes ? skip(tokens.subspan(1), "the") : skip(tokens, "set change the");
  if (named.empty() || (named.size() < tokens.size() && is(tokens[0], "the"))) return std::nullopt;
  Tokens rest = named.subspan(1);
  if (!rest.empty() && rest[0].kind == Kind::kColon) rest = rest.subspan(1);
  if (is(named[0], "service"))
    return !removes       ? read_service(input, rest)
           : rest.empty() ? Match(Reading{SetService{}})
                          : std::nullopt;
  if (!is_label_word(named[0]) && !is(named[0], "unlabel")) return std::nullopt;
  if (!removes && is_label_word(named[0])) return read_labels(input, rest);
  // "remove tag v1.2" is about something else.
  if (is(named[0], "tag tags") || (removes && rest.size() != 1)) return std::nullopt;
  return read_removed_labels(input, rest);
}

}  // namespace slack::incident::grammar
