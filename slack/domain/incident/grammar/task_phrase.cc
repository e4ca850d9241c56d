#include "slack/domain/incident/grammar/task_phrase.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

Shape shape_of(const Phrase& phrase) { return phrase.verb ? phrase.verb->shape() : Shape::kChange; }

bool has_action(const Phrase& phrase, Action action) {
  return shape_of(phrase) == Shape::kAction && phrase.verb->action == action;
}

// Whether the verb is one that is a command even if the task does not exist.
bool has_named_verb(const Phrase& phrase) {
  return phrase.verb != nullptr && phrase.verb->shape() != Shape::kChange &&
         has_word(phrase.verb->names, phrase.verb_token->key);
}

bool names_changes(const Phrase& phrase) { return !phrase.marks.empty() || phrase.nobody; }

Update to_update(const Phrase& phrase) {
  Update update{phrase.tasks, std::nullopt, phrase.marks.assign, phrase.marks.unassign,
                phrase.marks.status()};
  const bool removes = phrase.off || shape_of(phrase) == Shape::kUnassign ||
                       has_action(phrase, Action::kDrop) || has_action(phrase, Action::kRemove);
  const bool names_users = !update.assign.empty() || !update.unassign.empty();
  if (removes) {
    for (const std::string& user : std::exchange(update.assign, {}))
      add_once(update.unassign, user);
    if (!names_users && has_action(phrase, Action::kDrop)) update.unassign.emplace_back(kMe);
  } else if (has_action(phrase, Action::kTake) && update.assign.empty()) {
    update.assign.emplace_back(kMe);
  }
  // "reassign 3 from @bob to @ann" leaves other assignees alone.
  const bool replaces = phrase.instead || shape_of(phrase) == Shape::kReassign;
  update.reassign = phrase.nobody || (replaces && update.unassign.empty());
  return update;
}

Reading checked(Update update, const Phrase& phrase, const StatusSet& statuses) {
  Commands options;
  const auto offer_status = [&](const std::string& status) {
    update.status = status;
    options.emplace_back(update);
  };
  for (const std::string& user : update.assign) {
    if (std::count(update.unassign.begin(), update.unassign.end(), user) == 0) continue;
    return ask("That command both assigns and unassigns the same person.");
  }
  if (phrase.unknown_status != nullptr) {
    for (const Status* status : statuses_near(*phrase.unknown_status, statuses))
      offer_status(status->name);
    return ask(unknown_status_message(*phrase.unknown_status, statuses), std::move(options));
  }
  if (phrase.marks.statuses.size() <= 1) return {std::move(update)};
  for (const std::string& status : phrase.marks.statuses) offer_status(status);
  return ask("A task has only one status. Which one did you mean?", std::move(options));
}

Reading read_without_changes(const Input& input, const Phrase& phrase) {
  const TaskRef& task = phrase.tasks.front();
  const Update clear{.tasks = phrase.tasks, .reassign = true};
  switch (shape_of(phrase)) {
    case Shape::kAction:
      if (phrase.off) return ask_or_add(input, {TaskAction{Action::kDrop, phrase.tasks}});
      if (phrase.verb_token == input.line.data() && phrase.verb_token->key == "open") {
        return ask_or_add(input, {TaskAction{Action::kReopen, phrase.tasks}, ShowTask{task}});
      }
      return {TaskAction{phrase.verb->action, phrase.tasks}};
    case Shape::kAssign:
    case Shape::kReassign:
      return ask("Who should have that task? Mention them after its number.",
                 {TaskAction{Action::kTake, phrase.tasks}});
    case Shape::kUnassign:
      return ask("Who should be unassigned?", {clear, TaskAction{Action::kDrop, phrase.tasks}});
    default:
      break;
  }
  if (phrase.tasks.size() > 1) {
    Commands options;
    for (const TaskRef& each : phrase.tasks) options.emplace_back(ShowTask{each});
    return ask("I can show or edit one task at a time.", std::move(options));
  }
  if (shape_of(phrase) == Shape::kEdit) return {OpenForm{FormKind::kEditTask, task}};
  return {ShowTask{task}};
}

// The meaning of the phrase alone, whatever follows it.
Reading read_phrase(const Input& input, const Phrase& phrase) {
  const StatusSet& statuses = input.vocabulary.statuses;
  if (!names_changes(phrase) && phrase.unknown_status == nullptr)
    return read_without_changes(input, phrase);
  Update update = to_update(phrase);
  if (shape_of(phrase) == Shape::kShow)
    return ask_or_add(input, {ShowTask{phrase.tasks.front()}, update});
  const bool about_users = has_action(phrase, Action::kTake) || has_action(phrase, Action::kDrop) ||
                           (has_action(phrase, Action::kRemove) && !update.status);
  if (shape_of(phrase) != Shape::kAction || about_users || phrase.unknown_status != nullptr) {
    return checked(std::move(update), phrase, statuses);
  }
  // An action with marks, as in "done 3 @ann" or "done 3 ✅".
  const TaskAction action{phrase.verb->action, phrase.tasks};
  const std::string_view implied = action.action == Action::kDone     ? kDone
                                   : action.action == Action::kCancel ? kCanceled
                                                                      : "";
  if (update == Update{.tasks = phrase.tasks, .status = std::string(implied)}) return {action};
  if (action.action == Action::kReopen && update.status && !statuses.finished(*update.status)) {
    return checked(std::move(update), phrase, statuses);
  }
  Reading reading = ask_or_add(input, {action, update});
  if (!update.status) reading.options.insert(reading.options.begin() + 1, {action, update});
  return reading;
}

// Offers "done 3" in place of "3 !done".
Command simplified(Command command) {
  const Update* update = std::get_if<Update>(&command);
  if (update == nullptr || *update != Update{.tasks = update->tasks, .status = std::string(kDone)})
    return command;
  return TaskAction{Action::kDone, update->tasks};
}

// The commands of "done 1 and take 2", or none if the tokens are anything else.
Commands read_phrases(const Input& input, Tokens tokens) {
  Commands commands;
  while (!tokens.empty()) {
    const Phrase phrase = scan_phrase(tokens, input.vocabulary.statuses);
    if (phrase.tasks.empty() || commands.size() == kCommandsMax) return {};
    commands.push_back(read_phrase(input, phrase).command);
    if (!is_change(commands.back())) return {};
    tokens = phrase.rest;
  }
  return commands;
}

// Whether the prose starts like "is no longer needed" or "is a duplicate".
bool says_unneeded(Tokens prose) {
  prose = skip(skip(prose, kFillers), kArticles);
  if (prose.empty()) return false;
  if (!is(prose.front(), kNegations)) return is(prose.front(), kObsoleteWords);
  prose = skip(prose.subspan(1), "longer really");
  return !prose.empty() && is(prose.front(), kNeedWords);
}

// "3 !done rolled back" or "12 hosts are down", where the tasks exist.
Reading ask_about_prose(const Input& input, const Phrase& phrase, Tokens tokens) {
  const StatusSet& statuses = input.vocabulary.statuses;
  const TaskRef& task = phrase.tasks.front();
  const Add add = to_task(input.line, statuses);
  const Command change = simplified(read_phrase(input, phrase).command);
  Reading reading = ask_or_add(input, {});
  auto& options = reading.options;
  options.clear();
  if (Commands all = read_phrases(input, tokens); !all.empty()) options.push_back(std::move(all));

  // Fillers before the prose belong to it: "3 is waiting for the vendor".
  const Token* begin = phrase.rest.data();
  const bool edits = shape_of(phrase) == Shape::kEdit;
  while (!edits && begin > tokens.data() && (is(begin[-1], kFillers) || is(begin[-1], kTaskNouns)))
    --begin;
  Tokens prose(begin, phrase.rest.data() + phrase.rest.size());
  if (prose.size() > 1 && prose.front().kind == Kind::kColon) prose = prose.subspan(1);
  const std::string text(text_of(prose));
  const Update rewrite{{task}, text};
  if (is_change(change)) {
    options.push_back({change});
    options.push_back({change, Note{task, text}});
  } else if (!edits && says_unneeded(prose)) {
    options.push_back({TaskAction{Action::kCancel, phrase.tasks}});
  }
  if (edits) options.push_back({rewrite});
  options.push_back({add});
  if (!is_change(change) && phrase.tasks.size() == 1) {
    if (!edits) options.push_back({rewrite});
    options.push_back({Note{task, text}});
  }
  return reading;
}

// "3: new text @ann"
Reading read_new_text(const Input& input, Phrase phrase) {
  const StatusSet& statuses = input.vocabulary.statuses;
  const Tokens after = phrase.rest.subspan(1);
  const Tokens text = take_trailing_marks(after, statuses, /*removals=*/true, phrase.marks);
  if (text.empty()) {
    if (phrase.verb == nullptr && !names_changes(phrase))
      return {OpenForm{FormKind::kEditTask, phrase.tasks.front()}};
    return read_phrase(input, phrase);
  }
  if (phrase.tasks.size() > 1)
    return ask_or_add(input, {}, "I can change the text of one task at a time.");
  Update update = to_update(phrase);
  update.text = text_of(text);

  // "3: done" is more likely a change of status than a new text.
  Phrase inner = scan_phrase(after, statuses);
  if (inner.rest.empty() && inner.tasks.empty() && !after.front().literal) {
    inner.tasks = phrase.tasks;
    Reading meant = read_phrase(input, inner);
    if (is_change(meant.command)) {
      return ask("Do you want to change the task, or replace its text with " +
                     in_quotes(text_of(text)) + '?',
                 {simplified(std::move(meant.command)), std::move(update)});
    }
  }
  const Token& last = text.back();
  if (last.kind == Kind::kStatus && last.starts_word && !last.literal &&
      status_of(last, statuses) == nullptr) {
    Phrase guess = phrase;
    guess.unknown_status = &last;
    Update shorter = update;
    shorter.text = text_of(text.first(text.size() - 1));
    if (text.size() == 1) shorter.text.reset();
    Reading reading = checked(std::move(shorter), guess, statuses);
    reading.options.push_back({std::move(update)});
    return reading;
  }
  return checked(std::move(update), phrase, statuses);
}

// Reads a phrase that other tokens follow.
Match read_with_rest(const Input& input, const Phrase& phrase, Tokens tokens, bool tasks_exist) {
  const Token& next = phrase.rest.front();
  const Token& first = skip(tokens).front();
  const bool number_first = is_numeric(first) || parse_ref(first.key);
  const bool colon = next.kind == Kind::kColon;
  // "10:30" is a time and "1:1" a ratio.
  const bool digits_follow = colon && phrase.rest.size() > 1 && !next.starts_word &&
                             !phrase.rest[1].starts_word && is_digit(phrase.rest[1].raw.front());
  if (digits_follow && phrase.rest[1].key.size() > 1) return std::nullopt;
  if (colon && !digits_follow) {
    const bool edits = shape_of(phrase) != Shape::kAction && shape_of(phrase) != Shape::kShow;
    const bool addressed = number_first || is(first, kTaskNouns) || &first == phrase.verb_token;
    if (edits && addressed && (tasks_exist || number_first || has_named_verb(phrase)))
      return read_new_text(input, phrase);
    if (phrase.rest.size() == 1 && tasks_exist) return read_phrase(input, phrase);
  }
  if (!colon && !next.starts_word) return std::nullopt;
  if (!tasks_exist && !(number_first && !phrase.marks.empty())) return std::nullopt;
  // "open 2 tickets" and "the 3 hosts are down" are ordinary tasks.
  const bool command_like = number_first || is(first, kTaskNouns) || has_named_verb(phrase) ||
                            has_action(phrase, Action::kDone) || shape_of(phrase) == Shape::kEdit ||
                            (phrase.verb != nullptr && names_changes(phrase));
  if (!command_like) return std::nullopt;
  const bool assigns = shape_of(phrase) == Shape::kAssign || shape_of(phrase) == Shape::kReassign;
  if (assigns && !names_changes(phrase) && phrase.rest.size() <= 2) {
    return ask_or_add(input, {},
                      "I can't tell who " + in_quotes(text_of(phrase.rest)) +
                          " is. Type `@` and their handle, or pick them from Slack's list.");
  }
  return ask_about_prose(input, phrase, tokens);
}

// A verb or marks without a task number: "done", "done 0", "-@ann", "0 !done".
Match read_without_tasks(const Input& input, const Phrase& phrase) {
  Tokens rest = phrase.rest;
  const bool numeric = !rest.empty() && is_numeric(rest.front());
  if (numeric || (!rest.empty() && is(rest.front(), "all everything this that"))) {
    const Phrase after = scan_phrase(rest.subspan(1), input.vocabulary.statuses);
    if (after.rest.empty()) rest = {};
  }
  if (numeric && rest.empty() &&
      (has_named_verb(phrase) || phrase.rest.data() == input.line.data())) {
    return ask_or_add(input, {List{}},
                      in_quotes(phrase.rest.front().raw) + " is not a task number.");
  }
  // No instruction starts with "done".
  const bool reports =
      is(input.line.front(), "done") && input.line.size() > 1 && input.line[1].starts_word;
  const bool incomplete =
      rest.empty() && (has_named_verb(phrase) || (phrase.verb == nullptr && phrase.rest.empty() &&
                                                  !phrase.marks.unassign.empty()));
  if (!reports && !incomplete) return std::nullopt;
  Commands options{List{}};
  if (const auto task = task_described_by(input, input.line); task && reports) {
    options.insert(options.begin(), TaskAction{Action::kDone, {*task}});
  } else if (is(input.line.front(), "close") && !reports) {
    return ask_or_add(input, {SetIncident{.phase = std::string(kResolved)}, List{}},
                      "Do you want to resolve the incident? To finish a task, add its number.");
  }
  return ask_or_add(input, std::move(options),
                    "Which task do you mean? Include its number from the list.");
}

}  // namespace

Match read_task_phrase(const Input& input, Tokens tokens, const Phrase& phrase) {
  if (phrase.tasks.empty()) return read_without_tasks(input, phrase);
  const auto tasks_exist = [&] {
    return std::all_of(phrase.tasks.begin(), phrase.tasks.end(),
                       [&](const TaskRef& task) { return input.has_task(task); });
  };
  if (!phrase.rest.empty()) return read_with_rest(input, phrase, tokens, tasks_exist());
  const Token& first = skip(tokens).front();
  const bool explicit_task =
      is_numeric(first) || parse_ref(first.key) || is(first, kTaskNouns) || has_named_verb(phrase);
  if (!explicit_task && !tasks_exist()) return std::nullopt;
  Reading reading = read_phrase(input, phrase);
  if (!is_change(reading.command) || !is_question(tokens)) return reading;
  return ask("That reads like a question, so I changed nothing.",
             {ShowTask{phrase.tasks.front()}, std::move(reading.command)});
}

}  // namespace slack::incident::grammar
