#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/task_phrase.h"

namespace slack::incident::grammar {
namespace {

// "set" only announces the change, so another verb may follow: "mark 3 done".
bool is_neutral(const Verb* verb) { return verb == nullptr || verb->shape() == Shape::kChange; }

// Whether the word is also another verb, whose argument may be any text.
bool may_introduce_text(const Token& verb) {
  return std::ranges::count_if(verbs_called(verb.key), [](const Verb* one) {
           return one->shape() != Shape::kSteering;
         }) > 1;
}

class PhraseScanner {
 public:
  PhraseScanner(Tokens tokens, const StatusSet& statuses) : tokens_(tokens), statuses_(statuses) {}

  Phrase scan() {
    while (at_ < tokens_.size() && accept(tokens_[at_])) ++at_;
    phrase_.rest = tokens_.subspan(at_);
    return std::move(phrase_);
  }

 private:
  bool accept(const Token& token) {
    switch (token.kind) {
      case Kind::kPunctuation:
      case Kind::kDash:
        return true;
      case Kind::kColon:
        // "done: 3" is a phrase, but "status: 3 done" is a status update.
        return phrase_.tasks.empty() &&
               (phrase_.verb == nullptr || !may_introduce_text(*phrase_.verb_token));
      case Kind::kUser:
        return accept_user(token.key);
      case Kind::kStatus:
      case Kind::kEmoji:
        if (const Status* status = status_of(token, statuses_)) return accept_status(*status);
        if (token.kind == Kind::kStatus) phrase_.unknown_status = &token;
        return true;
      case Kind::kWord:
        return accept_word(token);
      case Kind::kFlag:
        return token.key == kMe && accept_user(token.key);
      case Kind::kText:
        break;
    }
    return false;
  }

  bool accept_user(const std::string& user) {
    const bool assigns = phrase_.verb != nullptr && (phrase_.verb->shape() == Shape::kAssign ||
                                                     phrase_.verb->shape() == Shape::kReassign);
    const bool dash = at_ > 0 && tokens_[at_ - 1].kind == Kind::kDash;
    // The dash of "assign 3 - @ann" is a separator.
    const bool minus =
        tokens_[at_].kind == Kind::kFlag || (dash && !(assigns && tokens_[at_].starts_word));
    add_once(minus || from_ ? phrase_.marks.unassign : phrase_.marks.assign, user);
    tasks_ended_ = !phrase_.tasks.empty();
    return true;
  }

  bool accept_status(const Status& status) {
    add_once(phrase_.marks.statuses, status.name);
    tasks_ended_ = !phrase_.tasks.empty();
    return true;
  }

  bool accept_word(const Token& token) {
    if (token.key.front() == '#' || is_digit(token.key.front())) {
      return token.key == "#" || (!tasks_ended_ && accept_tasks(token.key));
    }
    for (const Verb* verb : verbs_called(token.key)) {
      if (verb->takes_tasks()) return accept_verb(*verb, token);
    }
    if (const Status* status = status_called(token, statuses_)) return accept_status(*status);
    if (is(token, "mine myself")) return accept_user(std::string(kMe));
    if (is(token, kNobodyWords)) return phrase_.nobody = true;
    if (is_particle(token)) return true;
    if (is(token, "instead rather not")) return accept_replacement(token);
    if (is(token, "am")) return follows("i");
    // "I'm on 2"
    if (is(token, "on") && follows("i'm am") && phrase_.verb == nullptr && phrase_.tasks.empty())
      return accept_user(std::string(kMe));
    // "3 of 5" is a count.
    if (is(token, "of") && at_ > 0 && is_numeric(tokens_[at_ - 1])) return false;
    if (is(token, "off")) return phrase_.off = true;
    if (is(token, "from to")) {
      from_ = token.key == "from";
      return true;
    }
    const Token* next = at_ + 1 < tokens_.size() ? &tokens_[at_ + 1] : nullptr;
    if (is(token, "will")) return next != nullptr && is(*next, "take");
    if (is(token, "add")) return next != nullptr && next->kind == Kind::kUser;
    return is(token, kFillers) || is(token, kTaskNouns) || is(token, kCourtesies) ||
           (phrase_.tasks.empty() && is(token, kRequests));
  }

  bool follows(std::string_view words) const { return at_ > 0 && is(tokens_[at_ - 1], words); }

  // "close out 3", "finish 3 up" and "hand 3 off to @ann", but not "fixed 3 out of 5".
  bool is_particle(const Token& token) const {
    const Verb* verb = phrase_.verb;
    if (verb == nullptr || !is(token, kParticles)) return false;
    const Tokens after = skip(tokens_.subspan(at_ + 1));
    const bool after_verb = &token == phrase_.verb_token + 1;
    if (verb->shape() == Shape::kReassign)
      return after_verb || (!after.empty() && is(after[0], "to"));
    return verb->shape() == Shape::kAction && verb->action == Action::kDone &&
           (after_verb || after.empty());
  }

  // Accepts what follows a new assignee: "instead of @bob", "rather than @bob", "not @bob", or a
  // final "instead".
  bool accept_replacement(const Token& token) {
    if (phrase_.marks.assign.empty()) return false;
    const Tokens after = skip(tokens_.subspan(at_ + 1), "of than");
    if (after.empty()) return phrase_.instead = token.key == "instead";
    if (after.front().kind != Kind::kUser) return false;
    at_ = static_cast<std::size_t>(after.data() - tokens_.data()) - 1;
    from_ = true;
    return true;
  }

  bool accept_verb(const Verb& verb, const Token& token) {
    if (!is_neutral(phrase_.verb)) return verb.shape() == Shape::kChange && token.key == "status";
    // In "1 !red done 2", the verb starts another command.
    if (tasks_ended_ && !phrase_.marks.statuses.empty()) return false;
    phrase_.verb = &verb;
    phrase_.verb_token = &token;
    tasks_ended_ = !phrase_.tasks.empty();
    return true;
  }

  // Accepts "3", "1-3", "1..3", "1 - 3" and "1 to 3".
  bool accept_tasks(std::string_view key) {
    if (const std::optional<TaskRef> task = parse_ref(key)) {
      const bool joined = at_ + 2 < tokens_.size() && (tokens_[at_ + 1].kind == Kind::kDash ||
                                                       is(tokens_[at_ + 1], "to through thru"));
      if (!joined || !parse_ref(tokens_[at_ + 2].key)) return accept_task(*task);
      if (!accept_range(key, tokens_[at_ + 2].key)) return false;
      at_ += 2;
      return true;
    }
    for (const std::string_view separator : {"-", ".."}) {
      const std::size_t at = key.find(separator);
      if (at != key.npos) return accept_range(key.substr(0, at), key.substr(at + separator.size()));
    }
    return false;
  }

  bool accept_range(std::string_view from, std::string_view to) {
    const std::optional<TaskRef> first = parse_ref(from);
    const std::optional<TaskRef> last = parse_ref(to);
    if (!first || !last || first->suffix != 0 || last->suffix != 0 || *first >= *last) return false;
    const auto end = std::min<std::uint32_t>(last->number, first->number + kRefsMax);
    for (std::uint32_t number = first->number; number <= end; ++number) accept_task({number});
    return true;
  }

  bool accept_task(const TaskRef& task) {
    if (phrase_.tasks.size() <= kRefsMax) add_once(phrase_.tasks, task);
    from_ = false;
    return true;
  }

  Tokens tokens_;
  const StatusSet& statuses_;
  Phrase phrase_;
  std::size_t at_ = 0;
  bool tasks_ended_ = false;  // The task numbers are one group, so "1 @ann 2 @bob" is two phrases.
  bool from_ = false;         // Users after "from" or "instead of" are unassigned.
};

}  // namespace

Phrase scan_phrase(Tokens tokens, const StatusSet& statuses) {
  return PhraseScanner(tokens, statuses).scan();
}

}  // namespace slack::incident::grammar
