// What holds for the result of parse() on any input. The property tests and the fuzzer share it.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "slack/base/markup/markup.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/grammar/reading.h"

namespace tests {

// A channel that has the tasks 1 to 3.
inline slack::incident::Vocabulary three_tasks(
    slack::incident::Source source = slack::incident::Source::kProgram) {
  using namespace slack::incident;
  const auto open_tasks = [] {
    return std::vector<OpenTask>{
        {{1}, "check db connections"}, {{2}, "page the vendor"}, {{3}, "roll back api"}};
  };
  return {.has_task = [](const TaskRef& task) { return task.number <= 3; },
          .open_tasks = open_tasks,
          .source = source};
}

// The same channel, in a cluster that can page.
inline slack::incident::Vocabulary with_paging(slack::incident::Source source) {
  slack::incident::Vocabulary vocabulary = three_tasks(source);
  vocabulary.on_call_names = [] {
    return slack::incident::OnCallNames{{"database", "managers", "payments"},
                                        {"primary", "secondary"},
                                        {"billing", "checkout", "search"}};
  };
  vocabulary.shown_names = [](slack::incident::NameKind kind) -> const slack::KnownNames& {
    using enum slack::incident::NameKind;
    static const std::map<slack::incident::NameKind, slack::KnownNames> kNames{
        {kPerson, {{"priya-nair", "Priya Nair"}, {"U0TOM0001", "Tom de Vries"}}},
        {kService,
         {{"billing", "Invoices: EU"}, {"checkout", "Checkout API"}, {"search", "Web & App"}}},
        {kSchedule, {{"primary", "First line"}, {"secondary", "secondary"}}},
        {kTeam, {}},
        {kPolicy,
         {{"database", "Third line"}, {"managers", "Third line"}, {"payments", "First line"}}}};
    return kNames.at(kind);
  };
  return vocabulary;
}

inline std::string broken_ask_law(const slack::incident::Ask& ask) {
  using namespace slack::incident;
  if (ask.message.empty() || slack::utf8_length(ask.message) > 1000) return "message length";
  if (slack::to_markup(ask.message) != ask.message) return "message is not markup";
  if (ask.choices.size() > 5) return "too many choices";
  for (const Choice& choice : ask.choices) {
    if (choice.label.empty() || slack::utf8_length(choice.label) > 75) return "label length";
    if (std::holds_alternative<Ask>(
            parse(choice.command, with_paging(Source::kSlashCommand)).front())) {
      return "choice asks again: " + choice.command;
    }
  }
  return {};
}

inline std::string broken_parse_law(std::string_view text, slack::incident::Source source) {
  using namespace slack::incident;
  const std::vector<Command> commands = parse(text, with_paging(source));
  if (commands.empty() || commands.size() > kCommandsMax) return "number of commands";
  for (const Command& command : commands) {
    if (commands.size() > 1 && !is_change(command)) return "batch with a query";
    if (const Ask* ask = std::get_if<Ask>(&command)) return broken_ask_law(*ask);
    const Add* add = std::get_if<Add>(&command);
    if (add != nullptr && (add->text.empty() || slack::to_markup(add->text) != add->text)) {
      return "text is not markup";
    }
    const std::string written = to_text(command);
    if (parse(written, with_paging(source)) != std::vector{command})
      return "round trip: " + written;
  }
  return {};
}

// Describes the first law that parsing `text` breaks. Empty if all hold.
inline std::string broken_parse_law(std::string_view text) {
  using enum slack::incident::Source;
  for (const auto source : {kProgram, kSlashCommand, kMention}) {
    if (std::string law = broken_parse_law(text, source); !law.empty()) return law;
  }
  return {};
}

}  // namespace tests
