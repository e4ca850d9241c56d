#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/help.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {
namespace {

constexpr std::pair<Scope, std::string_view> kScopeWords[] = {
    {Scope::kAll, "all everything"},
    {Scope::kUnfinished, "open unfinished left remaining outstanding pending active"},
    {Scope::kFinished, "finished closed completed"},
    {Scope::kMine, "mine my"},
    {Scope::kUnassigned, "unassigned unowned"},
    {Scope::kRemoved, "removed deleted"}};

constexpr std::string_view kFilterFillers =
    "the and for of to is are that only still what what's whats list";

std::optional<Scope> scope_of(const Token& token) {
  if (token.kind != Kind::kWord && token.kind != Kind::kFlag) return std::nullopt;
  for (const auto& [scope, words] : kScopeWords) {
    if (has_word(words, token.key)) return scope;
  }
  return std::nullopt;
}

// The number of a "page N" at the front.
std::optional<std::uint32_t> page_at(Tokens tokens) {
  if (tokens.size() < 2 || !is(tokens[0], "page")) return std::nullopt;
  const std::optional<TaskRef> number = parse_ref(tokens[1].key);
  if (!number || number->suffix != 0) return std::nullopt;
  return number->number;
}

// "all mine" lists all of the sender's tasks, and "all open" the open ones.
bool apply_scopes(std::vector<Scope> scopes, List& list) {
  if (scopes.size() > 1 && std::erase(scopes, Scope::kMine) > 0)
    add_once(list.users, std::string(kMe));
  if (scopes.size() > 1) std::erase(scopes, Scope::kAll);
  if (scopes.size() > 1) std::erase(scopes, Scope::kUnfinished);
  if (!scopes.empty()) list.scope = scopes.front();
  return scopes.size() <= 1;
}

struct Filter {
  List list;
  std::vector<Scope> scopes;
  const Token* unknown_status = nullptr;
  bool named = false;  // Whether any token is more than a filler.
  Tokens rest;
};

Filter scan_filter(Tokens tokens, const StatusSet& statuses) {
  Filter filter;
  for (; !tokens.empty(); tokens = tokens.subspan(1)) {
    const Token& token = tokens.front();
    const Token* next = tokens.size() > 1 ? &tokens[1] : nullptr;
    if (token.kind == Kind::kDash && next != nullptr && next->kind == Kind::kUser) break;
    if (is_padding(token) || is(token, kFilterFillers) ||
        (is(token, "assigned") && next != nullptr && is(*next, "to"))) {
      continue;
    }
    if (token.kind == Kind::kUser) {
      add_once(filter.list.users, token.key);
    } else if (const std::optional<Scope> scope = scope_of(token)) {
      add_once(filter.scopes, *scope);
    } else if (const Status* status = token.kind == Kind::kStatus
                                          ? status_of(token, statuses)
                                          : status_called(token, statuses)) {
      add_once(filter.list.statuses, status->name);
    } else if (token.kind == Kind::kStatus) {
      filter.unknown_status = &token;
    } else if (const std::optional<std::uint32_t> page = page_at(tokens)) {
      filter.list.page = *page;
      tokens = tokens.subspan(1);
    } else if (!is(token, kTaskNouns)) {
      break;
    }
    filter.named = true;
  }
  filter.rest = tokens;
  return filter;
}

// The list that the filter gives if its one unknown word is a mistyped scope.
std::optional<List> corrected(Filter filter, const StatusSet& statuses) {
  const Token& word = filter.rest.front();
  const Filter after = scan_filter(filter.rest.subspan(1), statuses);
  if (word.kind != Kind::kWord || !after.rest.empty()) return std::nullopt;
  for (const std::string& user : after.list.users) add_once(filter.list.users, user);
  for (const std::string& status : after.list.statuses) add_once(filter.list.statuses, status);
  for (const auto& [scope, words] : kScopeWords) {
    // Too many words are one edit away from "all" and "open".
    if (scope == Scope::kAll || scope == Scope::kUnfinished) continue;
    if (!one_edit_apart(word.key, words.substr(0, words.find(' ')))) continue;
    filter.list.scope = scope;
    return filter.list;
  }
  return std::nullopt;
}

std::string topic_of(std::string_view word) {
  const std::vector<std::string> topics = help_topics();
  if (std::count(topics.begin(), topics.end(), word) > 0) return std::string(word);
  if (has_word(kTaskNouns, word)) return "add";
  if (word == "statuses") return "status";
  if (scope_of({Kind::kWord, word, std::string(word)})) return "list";
  const auto found = verbs_called(word);
  return std::string(found.empty() ? "" : found.front()->name());
}

}  // namespace

Match read_filter(const Input& input, Tokens tokens, bool has_verb) {
  const StatusSet& statuses = input.vocabulary.statuses;
  // "show me all tasks"
  if (has_verb && tokens.size() > 1 && tokens[0].raw == kMe && tokens[1].kind == Kind::kWord &&
      !page_at(tokens.subspan(1))) {
    tokens = tokens.subspan(1);
  }
  Filter filter = scan_filter(tokens, statuses);
  if (!apply_scopes(filter.scopes, filter.list)) return std::nullopt;
  if (!filter.rest.empty()) {
    const bool first = filter.rest.data() == tokens.data();
    const bool incidents = is(filter.rest[0], "incidents") && skip(filter.rest.subspan(1)).empty();
    if (incidents) return Reading{Show{Report::kIncidents}};
    if (!has_verb && !first) return std::nullopt;
    if (const std::optional<List> list = corrected(filter, statuses))
      return ask_or_add(input, {*list});
    if (!has_verb || filter.rest.size() > 1 || !is(input.line.front(), "list ls") ||
        is_numeric(filter.rest[0]))
      return std::nullopt;
    return ask_or_add(input, {filter.list, Help{"list"}},
                      "There is no filter " + in_quotes(filter.rest.front().raw) + '.');
  }
  if (!has_verb && !filter.named) return std::nullopt;
  if (filter.unknown_status != nullptr) {
    Commands options;
    for (const Status* status : statuses_near(*filter.unknown_status, statuses)) {
      List list = filter.list;
      add_once(list.statuses, status->name);
      options.emplace_back(std::move(list));
    }
    return ask(unknown_status_message(*filter.unknown_status, statuses), std::move(options));
  }
  // "all done" may be news.
  if (!has_verb && is(tokens.front(), "all everything") &&
      status_called(tokens.back(), statuses) != nullptr) {
    return ask_or_add(input, {filter.list});
  }
  return Reading{std::move(filter.list)};
}

Match read_note(const Call& call) {
  const Tokens all = call.arguments;
  if (all.empty())
    return ask("What should the note say? Put its text after `note`.", {Help{"note"}});
  const Note general{std::nullopt, std::string(text_of(all))};
  if (call.marked) return Reading{general};
  Tokens rest = all;
  while (rest.size() > 1 && (is(rest.front(), "on for to") || is(rest.front(), "task")))
    rest = rest.subspan(1);
  const Token& number = rest.front();
  const std::optional<TaskRef> task =
      number.kind == Kind::kWord ? parse_ref(number.key) : std::nullopt;
  rest = rest.subspan(1);
  const bool colon =
      !rest.empty() && rest[0].kind == Kind::kColon && (rest.size() == 1 || rest[1].starts_word);
  const bool separate = rest.empty() || colon || rest[0].starts_word;
  const bool certain = colon || number.key.starts_with('#');
  if (!task || !separate || !(certain || call.input.has_task(*task))) {
    // "note down the addresses" and "comment out the cron job" are instructions.
    if (call.verb.key == "comment") return std::nullopt;
    if (is(all.front(), "down")) return ask_or_add(call.input, {general});
    return Reading{general};
  }
  if (colon || (!rest.empty() && rest[0].kind == Kind::kDash)) rest = rest.subspan(1);
  if (rest.empty())
    return ask("What should the note say? Put its text after the task number.",
               {ShowTimeline{task}});
  const Note specific{task, std::string(text_of(rest))};
  const bool quantity = ends_in_s(rest.front()) || is(rest.front(), kQuantityWords);
  if (certain || !quantity) return Reading{specific};
  return ask("Is " + in_quotes(number.raw) + " a task number, or part of the note?",
             {general, specific});
}

Match read_history(const Call& call) {
  ShowTimeline show;
  Tokens rest = skip(call.arguments, "of for the task incident so far");
  if (!rest.empty() && rest.front().kind == Kind::kWord) show.task = parse_ref(rest.front().key);
  if (show.task) rest = skip(rest.subspan(1));
  if (const std::optional<std::uint32_t> page = page_at(rest)) {
    show.page = *page;
    rest = skip(rest.subspan(2));
  }
  if (rest.empty()) return Reading{show};
  if (call.verb.key != "timeline") return std::nullopt;
  const Note note{std::nullopt, std::string(text_of(call.arguments))};
  const Token& first = call.arguments.front();
  const bool subject = is(first, "is has needs") || is(first, "for of");
  return !call.marked && subject ? ask_or_add(call.input, {note}) : Reading{note};
}

Match read_format(const Call& call) {
  Tokens rest = skip(call.arguments, "as to in the incident postmortem timeline");
  Export command;
  if (!rest.empty() && has_word("md markdown json", rest.front().key)) {
    if (rest.front().key == "json") command.format = ExportFormat::kJson;
    rest = skip(rest.subspan(1));
  }
  if (rest.empty()) return Reading{command};
  if (rest.size() > 1 || !is(rest.front(), "pdf csv html txt text yaml xml docx"))
    return std::nullopt;
  return ask_or_add(call.input, {Export{}, Export{ExportFormat::kJson}},
                    "I can export Markdown or JSON.");
}

Match read_topic(const Call& call) {
  Tokens rest = call.arguments;
  if (rest.size() > 1) rest = skip(rest, "with on for about");
  if (rest.empty() || is(rest.front(), kCourtesies))
    return rest.size() <= 1 ? Match(Reading{Help{}}) : std::nullopt;
  if (rest.size() > 1 || (call.verb.kind == Kind::kWord && call.verb.key != "help"))
    return std::nullopt;
  const Token& word = rest.front();
  if (std::string topic = topic_of(word.key); !topic.empty())
    return Reading{Help{std::move(topic)}};
  Commands options;
  for (const std::string_view name : names_near(word.key))
    options.emplace_back(Help{topic_of(name)});
  options.emplace_back(Help{});
  return ask_or_add(call.input, std::move(options),
                    "There is no help on " + in_quotes(word.raw) + '.');
}

}  // namespace slack::incident::grammar
