#include <algorithm>
#include <utility>

#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/task_phrase.h"

namespace slack::incident::grammar {
namespace {

std::size_t find_flag(std::string_view line, std::string_view flag) {
  std::size_t at = line.find(flag, 1);
  while (at != line.npos && line[at - 1] != ' ') at = line.find(flag, at + 1);
  return at;
}

std::optional<Command> exact_incident(Tokens pairs, SetIncident set, const Vocabulary& vocabulary) {
  for (; pairs.size() >= 2; pairs = pairs.subspan(2)) {
    const Token& value = pairs[1];
    const Severity* severity =
        is(pairs[0], "sev") ? severity_called(value.key, vocabulary) : nullptr;
    if (severity != nullptr) {
      set.severity = severity->name;
    } else if (is(pairs[0], "lead") && (value.kind == Kind::kUser || is(value, "none"))) {
      set.lead = value.kind == Kind::kUser ? value.key : "";
    } else if (is(pairs[0], "status") && is_phase(value)) {
      set.phase = value.key;
    } else {
      return std::nullopt;
    }
  }
  if (!pairs.empty() || set == SetIncident{}) return std::nullopt;
  return set;
}

std::optional<Command> exact_declaration(const Input& input, std::string title) {
  Command command = read_declaration({input, input.line.front(), input.line.subspan(1)})->command;
  if (std::holds_alternative<OpenForm>(command)) command = Declare{};
  Declare* declare = std::get_if<Declare>(&command);
  if (declare == nullptr || !declare->title.empty()) return std::nullopt;
  declare->title = std::move(title);
  return command;
}

std::optional<Command> exact_command(const Input& input, std::string text) {
  const Token& verb = input.line.front();
  if (is(verb, "declare")) return exact_declaration(input, std::move(text));
  const Tokens head = input.line.subspan(is(verb, "add note reassign") ? 1 : 0);
  const bool only_marks = std::none_of(head.begin(), head.end(), [](const Token& token) {
    return token.kind == Kind::kWord ? !parse_ref(token.key)
                                     : is_padding(token) && token.kind != Kind::kDash;
  });
  Phrase phrase = scan_phrase(head, input.vocabulary.statuses);
  Marks& marks = phrase.marks;
  if (!only_marks || !phrase.rest.empty() || phrase.unknown_status != nullptr ||
      phrase.tasks.size() > 1 || marks.statuses.size() > 1) {
    return std::nullopt;
  }
  if (is(verb, "add")) {
    if (!phrase.tasks.empty() || !marks.unassign.empty()) return std::nullopt;
    return Add{std::move(text), marks.assign, marks.status()};
  }
  if (is(verb, "note")) {
    if (!marks.empty()) return std::nullopt;
    return Note{phrase.tasks.empty() ? std::nullopt : std::optional(phrase.tasks[0]),
                std::move(text)};
  }
  if (phrase.tasks.empty()) return std::nullopt;
  return Update{phrase.tasks,   std::move(text), marks.assign,
                marks.unassign, marks.status(),  is(verb, "reassign")};
}

}  // namespace

std::optional<Command> take_exact_form(std::string_view& message, const Vocabulary& vocabulary) {
  const std::string_view line = message.substr(0, message.find('\n'));
  const bool incident = line.starts_with("incident ");
  const std::size_t title_at = incident ? find_flag(line, kTitleFlag) : line.npos;
  const std::size_t head_size = std::min({find_flag(line, kTextFlag), title_at, line.size()});
  if (head_size == line.size() && !incident) return std::nullopt;

  SetIncident set;
  std::string_view rest = message.substr(head_size);
  if (head_size == title_at) {
    set.title = line.substr(title_at + kTitleFlag.size());
    if (tokenize(*set.title).empty()) return std::nullopt;
    rest = message.substr(std::min(line.size() + 1, message.size()));
  }
  if (rest.starts_with(kTextFlag)) {
    set.update = std::exchange(rest, {}).substr(kTextFlag.size());
    if (tokenize(*set.update).empty()) return std::nullopt;
  }
  const std::vector<Token> head = tokenize(line.substr(0, head_size));
  if (head.empty()) return std::nullopt;
  std::optional<Command> command =
      incident ? exact_incident(Tokens(head).subspan(1), std::move(set), vocabulary)
               : exact_command({head, vocabulary}, std::move(*set.update));
  if (command) message = rest;
  return command;
}

}  // namespace slack::incident::grammar
