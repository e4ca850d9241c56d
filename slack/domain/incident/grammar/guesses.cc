// Finds the commands that a sentence may mean, from the parts of an incident that it refers to.
#include <algorithm>
#include <set>
#include <utility>

#include "slack/domain/incident/english/sentence.h"
#include "slack/domain/incident/english/summons.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {
namespace {

constexpr std::string_view kFirstPerson = "i i'm im i'll i've my mine myself";
constexpr std::string_view kOpeningVerbs = "new create open start raise declare";
constexpr std::string_view kEndingWords = "close end finish wrap cancel over resolve";
constexpr std::string_view kFinishedWords =
    "done finished complete completed fixed close closed resolved finish tick";
constexpr std::string_view kLeadWords = "lead leads leading ic commander command charge";

const SetIncident kResolution{.phase = std::string(kResolved)};

// "Rolled back the APIs" and "roll back api" have the same stems.
std::set<std::string> stems_of(Tokens tokens) {
  std::set<std::string> stems;
  for (const Token& token : tokens) {
    if (token.kind != Kind::kWord || is_function_word(token)) continue;
    std::string_view stem = token.key;
    for (const std::string_view ending : {"ing", "ed", "s", "e"}) {
      if (stem.size() > ending.size() + 2 && stem.ends_with(ending))
        stem.remove_suffix(ending.size());
    }
    stems.emplace(stem);
  }
  return stems;
}

class Guesser {
 public:
  Guesser(const Input& input, Tokens tokens, bool is_task)
      : input_(input), tokens_(tokens), form_(form_of(tokens)), is_task_(is_task) {}

  Commands guess() {
    guess_from_clauses();
    guess_about_task();
    guess_declaration();
    guess_severity();
    guess_people();
    guess_phase();
    guess_report();
    guess_from_verb();
    if (guesses_.empty() && refers_to_task()) guesses_.emplace_back(List{});
    return std::move(guesses_);
  }

 private:
  // The index of the first break from `at` on, or the number of tokens.
  [[nodiscard]] std::size_t next_break(std::size_t at) const {
    while (at < tokens_.size() && !is_clause_break(tokens_, at)) ++at;
    return at;
  }

  // The rest of the token's clause.
  [[nodiscard]] Tokens after(const Token& token) const {
    const auto begin = static_cast<std::size_t>(&token - tokens_.data()) + 1;
    return skip(tokens_.subspan(begin, next_break(begin) - begin));
  }

  [[nodiscard]] bool has(std::string_view words) const {
    return std::ranges::any_of(tokens_,
                               [&](const Token& one) { return !one.literal && is(one, words); });
  }

  // Whether one of `words` is what the sentence is about. In a task, it must not describe another
  // noun, as in "write the incident report", and nothing before it may qualify it.
  [[nodiscard]] bool is_about(std::string_view words) const {
    if (!is_task_) return has(words);
    return std::ranges::any_of(tokens_, [&](const Token& token) {
      if (token.literal || !is(token, words)) return false;
      const Tokens before = tokens_.first(static_cast<std::size_t>(&token - tokens_.data()));
      const bool direct =
          before.size() <= 1 || std::all_of(before.begin() + 1, before.end(), is_slight);
      return direct && std::ranges::all_of(after(token), is_slight);
    });
  }

  // A word that names no system or piece of work.
  static bool is_slight(const Token& token) {
    if (token.kind != Kind::kWord) return token.kind != Kind::kText;
    return is_function_word(token) || is_padding(token) || is_phase(token) ||
           is(token, kParticles) ||
           is(token,
              "incident us one current open latest last new quick down back here far status "
              "everything") ||
           is(token, kTaskNouns) || is(token, kLeadWords);
  }

  [[nodiscard]] bool negates() const { return std::ranges::any_of(tokens_, is_negation); }

  // The first policy, schedule or service that is named, or "".
  [[nodiscard]] std::string pageable_name() const {
    const std::vector<std::string> names = input_.vocabulary.on_call_names().all();
    for (const Token& token : tokens_) {
      if (const std::string* name = name_meant_by(token, names)) return *name;
    }
    return {};
  }

  // The first user who is named, or else the sender if the sentence is in the first person.
  [[nodiscard]] std::optional<std::string> person() const {
    const auto user = std::ranges::find(tokens_, Kind::kUser, &Token::kind);
    const bool speaks =
        is(tokens_[0], kFirstPerson) && user != tokens_.end() && is(user[-1], "from for");
    if (user != tokens_.end() && !speaks) return user->key;
    return has(kFirstPerson) ? std::optional(std::string(kMe)) : std::nullopt;
  }

  // "oops, undo that"
  void guess_from_clauses() {
    const auto split = tokens_.begin() + static_cast<std::ptrdiff_t>(next_break(0));
    if (is_task_ || (split != tokens_.end() && split->kind == Kind::kColon)) return;
    const Tokens without_opener =
        is_function_word(tokens_[0]) && form_ == SentenceForm::kChatter && !negates()
            ? tokens_.subspan(1)
            : Tokens();
    const Tokens front = split == tokens_.end() ? Tokens() : skip({tokens_.begin(), split});
    for (const Tokens clause : {skip({split, tokens_.end()}), front, without_opener}) {
      const Match match =
          clause.empty() ? Match() : read_command({clause, input_.vocabulary}, clause);
      if (match && !match->asks()) guesses_.push_back(match->command);
    }
  }

  // In a task, "restart 2 pods" and "scale to 3" have no task number.
  [[nodiscard]] std::optional<TaskRef> numbered_task() const {
    for (const Token& token : tokens_) {
      auto task = token.kind == Kind::kWord && !token.literal ? parse_ref(token.key) : std::nullopt;
      if (!task || !token.starts_word || !input_.has_task(*task)) continue;
      const Token* before = &token == tokens_.data() ? nullptr : &token - 1;
      if (before != nullptr && is(*before, "sev severity")) continue;
      if (token.key.starts_with('#') || (before != nullptr && is(*before, kTaskNouns))) return task;
      const Tokens rest = after(token);
      const bool counts = !rest.empty() && (ends_in_s(rest[0]) || is(rest[0], kQuantityWords));
      const bool follows_verb =
          before == tokens_.data() || (before != nullptr && is(*before, "on"));
      if (token.raw.ends_with('%') || (is_task_ && !follows_verb)) continue;
      if (is_task_ ? std::ranges::all_of(rest, is_slight) : !counts) return task;
    }
    return std::nullopt;
  }

  // The sentence's verb, if Muster has it for tasks.
  [[nodiscard]] const Verb* task_verb() const {
    const auto verbs = verbs_called(tokens_[0].key);
    return !verbs.empty() && verbs.front()->takes_tasks() ? verbs.front() : nullptr;
  }

  // "close the vendor task", "delete the second one", "give the rollback to @bob"
  [[nodiscard]] bool refers_to_task() const {
    const Verb* verb = task_verb();
    const bool hands =
        verb != nullptr && (verb->shape() == Shape::kAssign || verb->shape() == Shape::kReassign);
    const auto noun = std::ranges::find_if(tokens_, [&](const Token& token) {
      return is(token, verb == nullptr ? "task" : "task one") &&
             std::ranges::all_of(after(token), is_slight);
    });
    const Tokens before(tokens_.begin(), noun);
    const auto article = [](const Token& token) { return is(token, "a an the that this my"); };
    const auto last = std::find_if(before.rbegin(), before.rend(), article);
    return (noun != tokens_.end() && last != before.rend() && !is(*last, "a an")) ||
           (hands && has("to") && tokens_.back().kind == Kind::kUser);
  }

  void guess_about_task() {
    std::optional<TaskRef> task = numbered_task();
    const bool named = task.has_value();
    const Verb* verb = task_verb();
    if (!task && (!is_task_ || verb != nullptr)) task = task_described_by(input_, tokens_);
    if (!task) return;
    const auto says =
        std::ranges::find_if(tokens_, [](const Token& one) { return is(one, "say read"); });
    if (verb != nullptr && tokens_.end() - says > 1) {
      guesses_.emplace_back(Update{{*task}, std::string(text_of({says + 1, tokens_.end()}))});
    }
    const auto act = [&](Action action) { guesses_.emplace_back(TaskAction{action, {*task}}); };
    const bool past = tokens_[0].key.ends_with("ed") || tokens_.back().key.ends_with("ed");
    if (form_ == SentenceForm::kQuestion || (negates() && !has(kFirstPerson))) {
      guesses_.emplace_back(ShowTask{*task});
    } else if (negates()) {
      act(Action::kDrop);
    } else if (has(kFinishedWords) || (past && !named)) {
      act(Action::kDone);
    } else if (has("top")) {
      act(Action::kTop);
    } else if (verb != nullptr && verb->shape() == Shape::kAction) {
      act(has("off") ? Action::kDrop : verb->action);
    } else if (const auto user = person(); user && *user != kMe) {
      guesses_.emplace_back(Update{.tasks = {*task}, .assign = {*user}});
    } else {
      act(Action::kTake);
      act(Action::kDone);
    }
  }

  // "new Database is down", "create incident Site is down sev 1"
  void guess_declaration() {
    if (!is(tokens_[0], kOpeningVerbs)) return;
    const Tokens subject = skip(tokens_.subspan(1), "a an new up");
    const bool names_incident =
        !subject.empty() && (is(subject[0], "incident") || severity_at(subject));
    const bool reports = is(tokens_[0], "new") && (!is_task_ || has("is are"));
    if (!names_incident && !reports && tokens_.size() > 1) return;
    const Match match = read_declaration({input_, tokens_[0], subject});
    if (match && !match->asks()) guesses_.push_back(match->command);
  }

  [[nodiscard]] const Severity* severity_at(Tokens tokens) const {
    const Severity* severity = severity_phrase(tokens.first(1), input_.vocabulary);
    if (severity != nullptr || tokens.size() < 2) return severity;
    return severity_phrase(tokens.first(2), input_.vocabulary);
  }

  void guess_severity() {
    for (Tokens rest = tokens_; !rest.empty() && !negates(); rest = rest.subspan(1)) {
      const Tokens before = tokens_.first(tokens_.size() - rest.size());
      const bool of_incident =
          !is_task_ || before.size() <= 1 ||
          std::all_of(before.begin() + 1, before.end(), [](const Token& token) {
            return is_slight(token) || is(token, "sev severity priority");
          });
      const Severity* severity = of_incident ? severity_at(rest) : nullptr;
      if (severity == nullptr) continue;
      guesses_.emplace_back(SetIncident{.severity = severity->name});
      return;
    }
    if (is_task_ && is_about("severity sev")) guesses_.emplace_back(Help{"sev"});
  }

  void guess_people() {
    const bool hands_over = (is(tokens_[0], "handover handoff") && tokens_.size() <= 3) ||
                            (!is_task_ && has("taking takes") && has("over"));
    const auto user = person();
    for (const Token& token : tokens_) {
      if (is(token, kRoleNames) && is_about(token.key) && user)
        guesses_.emplace_back(SetRole{token.key, *user});
    }
    if (!hands_over && !is_about(kLeadWords)) return;
    const bool appoints = user && !negates() && form_ != SentenceForm::kQuestion;
    guesses_.push_back(appoints ? Command(SetIncident{.lead = user}) : Show{});
  }

  void guess_phase() {
    if (negates() || form_ == SentenceForm::kQuestion) return;
    const auto offer = [&](std::string_view phase) {
      SetIncident set{.phase = std::string(phase)};
      if (!is_task_ && tokens_.size() > 2) set.update = text_of(tokens_);
      guesses_.emplace_back(std::move(set));
    };
    for (const std::string_view phase : kPhases) {
      // "add monitoring" is a task.
      if (is_about(phase) && (!is_task_ || has("to as it this"))) offer(phase);
    }
    if (has("false") && is_about("alarm")) guesses_.emplace_back(SetMark{MarkKind::kFalseAlarm});
    if (!is_task_ && has("drill")) guesses_.emplace_back(SetMark{MarkKind::kDrill});
    if (is_about("mitigated stable") && !is_task_) offer("monitoring");
    const bool of_incident = is_about("incident this it") || (!is_task_ && tokens_.size() <= 2);
    if (has("reopen reopening re-open") && (of_incident || !is_task_)) {
      guesses_.emplace_back(ReopenIncident{});
    } else if (of_incident && has(kEndingWords)) {
      guesses_.emplace_back(kResolution);
    }
  }

  void guess_report() {
    // A statement that has one of these words does not ask for a report.
    if (form_ == SentenceForm::kLabeled || form_ == SentenceForm::kStatement) return;
    const bool fetches =
        is(tokens_[0], "show give tell get list send catch bring fill pull see export generate");
    if (is_task_ && !fetches && form_ == SentenceForm::kInstruction) return;
    const bool to_me = tokens_.size() > 2 && tokens_[1].key == kMe && has("up in");
    if (has("how") && has("i we") && has("do can to")) {
      guesses_.emplace_back(Help{help_topic()});
    } else if (is_about("incidents")) {
      guesses_.emplace_back(Show{Report::kIncidents});
    } else if (is_about(
                   "tasks todos actions items follow-ups followups left remaining outstanding")) {
      guesses_.emplace_back(List{has("my mine") ? Scope::kMine : Scope::kUnfinished});
    } else if (is_about("timeline history happened")) {
      guesses_.emplace_back(ShowTimeline{});
    } else if (is_about("postmortem post-mortem markdown json")) {
      guesses_.emplace_back(Export{});
    } else if (is_about("on-call oncall") || (!is_task_ && has("who who's whos") && has("call"))) {
      guesses_.emplace_back(OnCall{pageable_name()});
    } else if (is_about("summary recap status update updates latest roles severity sev phase board "
                        "long") ||
               (is(tokens_[0], "catch bring fill") && to_me) || (has("where") && has("we"))) {
      guesses_.emplace_back(Show{});
    } else if (is_about("help commands") || (has("what") && has("you") && has("can do"))) {
      guesses_.emplace_back(Help{});
    }
  }

  [[nodiscard]] std::string help_topic() const {
    for (const Token& token : tokens_) {
      const auto verbs = verbs_called(token.key);
      if (!verbs.empty() && !is_function_word(token)) return std::string(verbs.front()->name());
    }
    return {};
  }

  void guess_from_verb() {
    if (is_about("reminders reminding")) {
      guesses_.emplace_back(Snooze{.subject = Snooze::Subject::kReminders});
    } else if (is_about("nagging pinging")) {
      guesses_.emplace_back(Snooze{});
    }
    if (is(tokens_[0], "undo revert scratch") && is_about("that")) guesses_.emplace_back(Undo{});
    const auto colon = std::ranges::find(tokens_, Kind::kColon, &Token::kind);
    const std::string text(
        text_of(colon == tokens_.end() ? tokens_ : Tokens(colon + 1, tokens_.end())));
    const bool writes =
        is(tokens_[0], "post send log record put write leave make") && !text.empty();
    if (writes && is_about("update")) guesses_.emplace_back(SetIncident{.update = text});
    const bool records =
        tokens_.size() > 3 && is(tokens_[0], "log record") && is(tokens_[1], "that");
    if (records || (writes && is_about("note timeline")))
      guesses_.emplace_back(Note{std::nullopt, text});
    const bool renames = is(tokens_[0], "rename retitle") && tokens_.size() > 1;
    const Tokens title = skip(tokens_.subspan(1), "this it incident to");
    if (renames && !title.empty()) {
      guesses_.emplace_back(SetIncident{.title = std::string(text_of(title))});
    }
  }

  const Input& input_;
  Tokens tokens_;
  SentenceForm form_;
  bool is_task_;
  Commands guesses_;
};

}  // namespace

std::optional<TaskRef> task_described_by(const Input& input, Tokens tokens) {
  const std::set<std::string> said = stems_of(tokens);
  std::optional<TaskRef> best;
  std::size_t most = 0;
  for (const OpenTask& task : input.vocabulary.open_tasks()) {
    const std::vector<Token> words = tokenize(task.text);
    const std::set<std::string> stems = stems_of(words);
    auto shared = static_cast<std::size_t>(
        std::ranges::count_if(stems, [&](const std::string& stem) { return said.contains(stem); }));
    // "the rollback" is about "roll back".
    if (words.size() > 1 && said.contains(words[0].key + words[1].key)) shared += 2;
    if (shared <= most || 3 * shared < 2 * stems.size()) continue;
    best = task.ref;
    most = shared;
  }
  return best;
}

Commands guess_commands(const Input& input, Tokens tokens, bool is_task) {
  return Guesser(input, tokens, is_task).guess();
}

}  // namespace slack::incident::grammar
