#include "slack/domain/incident/grammar/description.h"

#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"

namespace slack::incident::grammar {
namespace {

// Slack sends most emoji by name. These are the names of the standard statuses' emoji.
constexpr std::pair<std::string_view, std::string_view> kEmojiNames[] = {
    {"✅", ":white_check_mark: :heavy_check_mark: :ballot_box_with_check: ✔ ✓ ☑"},
    {"🔵", ":large_blue_circle:"},
    {"🔴", ":red_circle:"},
    {"🟡", ":large_yellow_circle:"},
    {"🟢", ":large_green_circle:"},
    {"🚫", ":no_entry_sign:"}};

bool is_mark(const Token& token) {
  return token.kind == Kind::kUser || token.kind == Kind::kStatus;
}

bool is_bare_me(const Token& token) {
  return token.kind == Kind::kUser && token.key == kMe && !token.raw.contains('@');
}

bool is_removal(Tokens tokens, std::size_t at) {
  return !tokens[at].starts_word && at > 0 && tokens[at - 1].kind == Kind::kDash;
}

// The start of the longest run of whole words at the end that starts with a mark and has only marks
// and padding.
std::size_t trailing_marks_begin(Tokens tokens, const StatusSet& statuses, bool removals) {
  std::size_t begin = tokens.size();
  const Status* status = nullptr;
  bool word_has_mark = false;
  std::ptrdiff_t unopened = 0;  // "(ask @ann)" must stay whole.
  for (std::size_t i = tokens.size(); i-- > 0;) {
    const Token& token = tokens[i];
    const bool joins = (begin < tokens.size() || unopened > 0) && is(token, "and");
    if (token.literal || !(is_mark(token) || is_padding(token) || joins)) break;
    if (token.kind == Kind::kUser && !removals && is_removal(tokens, i)) break;
    if (token.kind == Kind::kStatus) {
      const Status* named = status_of(token, statuses);
      if (named == nullptr || (status != nullptr && status != named)) break;
      status = named;
    }
    if (!token.raw.starts_with('<')) {
      unopened += std::count(token.raw.begin(), token.raw.end(), ')') -
                  std::count(token.raw.begin(), token.raw.end(), '(');
    }
    word_has_mark = word_has_mark || is_mark(token);
    if (!token.starts_word) continue;
    if (word_has_mark && unopened <= 0) begin = i;
    word_has_mark = false;
  }
  return begin;
}

// Whether the first user of `tail` is the object of the last word of `text`.
bool takes_object(Tokens text, Tokens tail) {
  if (!text.empty() && text.back().kind == Kind::kColon) text = text.first(text.size() - 1);
  const Token& user = *std::find_if(tail.begin(), tail.end(), is_mark);
  if (text.empty() || user.kind != Kind::kUser) return false;
  if (text.back().raw.ends_with('.') || (user.key == kMe && !is_bare_me(user))) return false;
  if (is(text.back(), kPrepositions)) return true;
  if (!is(text.back(), kContactVerbs)) return false;
  if (is_bare_me(user)) return true;
  // These verbs are also nouns, as in "fix the status page @ann".
  const bool verb = text.size() == 1 || is(text[text.size() - 2], "and then to please");
  return verb && std::none_of(tail.begin(), tail.end(), is_bare_me);
}

// The number of tokens at the front of `tail` that list the object of a sentence.
std::size_t object_size(Tokens tail) {
  bool seen = false;
  std::size_t word = 0;
  for (std::size_t i = 0; i < tail.size(); ++i) {
    if (tail[i].starts_word) word = i;
    const bool sender = seen && tail[i].key == kMe && !is(tail[i - 1], "and");
    if (word > 0 && (tail[i].kind == Kind::kStatus || sender)) return word;
    seen = seen || tail[i].kind == Kind::kUser;
  }
  return tail.size();
}

// The number of tokens at the end of `text` that announce assignees: "assigned to", "owner:".
std::size_t assignment_size(Tokens text) {
  if (text.size() < 3) return 0;
  const Token& word = text[text.size() - 2];
  const bool announces = (is(word, "assign assigned") && is(text.back(), "to")) ||
                         (is(word, "owner assignee") && text.back().kind == Kind::kColon);
  return announces && word.starts_word ? 2 : 0;
}

void collect_marks(Tokens tokens, const StatusSet& statuses, Marks& marks) {
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const Token& token = tokens[i];
    if (token.kind == Kind::kStatus) add_once(marks.statuses, status_of(token, statuses)->name);
    if (token.kind != Kind::kUser) continue;
    add_once(is_removal(tokens, i) ? marks.unassign : marks.assign, token.key);
  }
}

// The number of tokens at the front that are marks for the rest: "@ann check the logs".
std::size_t leading_marks_size(Tokens tokens, const StatusSet& statuses, bool has_status) {
  bool has_user = false;
  std::size_t end = 0;
  for (; end < tokens.size() && !tokens[end].literal; ++end) {
    const Token& token = tokens[end];
    if (token.kind == Kind::kStatus && !has_status && status_of(token, statuses) != nullptr) {
      has_status = true;
    } else if (token.kind == Kind::kUser && !is_bare_me(token) && !is_removal(tokens, end)) {
      has_user = true;
    } else if (token.kind == Kind::kEmoji ||
               !(is_padding(token) ||
                 (has_user && (is(token, kRequests) || is(token, "and to will"))))) {
      break;
    }
  }
  const Tokens marks = tokens.first(end);
  if (end == tokens.size() || std::none_of(marks.begin(), marks.end(), is_mark)) return 0;
  const Token& next = tokens[end];
  if (!next.starts_word && marks.back().kind != Kind::kColon) return 0;
  if (end + 1 == tokens.size() && is_numeric(next)) return 0;
  // In "@ann says the disk is full", Ann is the subject.
  const bool statement = is(next, kStatementWords) || is(next, "or") || ends_in_s(next) ||
                         (next.key.ends_with("ed") && !next.key.ends_with("eed"));
  return marks.back().kind == Kind::kUser && statement ? 0 : end;
}

// The tokens of `line` that are the text of a task.
Tokens split_task(Tokens line, const StatusSet& statuses, Marks& marks) {
  Marks trailing;
  const Tokens text = take_trailing_marks(line, statuses, /*removals=*/false, trailing);
  if (text.empty()) return line;
  const std::size_t leading = leading_marks_size(text, statuses, !trailing.statuses.empty());
  collect_marks(text.first(leading), statuses, marks);
  for (const std::string& user : trailing.assign) add_once(marks.assign, user);
  if (!trailing.statuses.empty()) marks.statuses = std::move(trailing.statuses);
  return text.subspan(leading);
}

}  // namespace

const Status* status_of(const Token& token, const StatusSet& statuses) {
  if (token.kind == Kind::kStatus) {
    const std::vector<const Status*> found = statuses.match(token.key);
    return found.size() == 1 ? found.front() : nullptr;
  }
  if (token.kind != Kind::kEmoji) return nullptr;
  std::string_view emoji = token.key;
  for (const auto& [character, names] : kEmojiNames) {
    if (has_word(names, token.key)) emoji = character;
  }
  for (const Status& status : statuses.all()) {
    if (status.emoji == token.key || status.emoji.starts_with(emoji)) return &status;
  }
  return nullptr;
}

const Status* status_called(const Token& token, const StatusSet& statuses) {
  if (token.kind != Kind::kWord) return nullptr;
  for (const Status& status : statuses.all()) {
    const auto& others = status.spellings;
    if (status.name == token.key || std::count(others.begin(), others.end(), token.key) > 0)
      return &status;
  }
  return nullptr;
}

std::vector<const Status*> statuses_near(const Token& token, const StatusSet& statuses) {
  std::vector<const Status*> near = statuses.match(token.key);
  for (const Status& status : statuses.all()) {
    if (one_edit_apart(token.key, status.name)) add_once(near, &status);
  }
  return near;
}

std::string unknown_status_message(const Token& token, const StatusSet& statuses) {
  const std::string typed = in_quotes('!' + token.key);
  if (statuses.match(token.key).size() > 1)
    return typed + " matches several statuses. Which one did you mean?";
  std::string names;
  for (const Status& status : statuses.all())
    names.append(names.empty() ? "`!" : ", `!").append(status.name) += '`';
  return "There is no status " + typed + ". The statuses are " + names + '.';
}

Tokens take_trailing_marks(Tokens tokens, const StatusSet& statuses, bool removals, Marks& marks) {
  std::size_t begin = trailing_marks_begin(tokens, statuses, removals);
  if (begin == tokens.size()) return tokens;
  const std::size_t announcement = assignment_size(tokens.first(begin));
  if (announcement == 0 && takes_object(tokens.first(begin), tokens.subspan(begin))) {
    begin += object_size(tokens.subspan(begin));
    if (begin == tokens.size()) return tokens;
  }
  collect_marks(tokens.subspan(begin), statuses, marks);
  Tokens text = tokens.first(begin - announcement);
  // Drop the separator of "fix dns - @ann".
  if (text.size() > 1 && text.back().starts_word && !text.back().literal &&
      (text.back().kind == Kind::kDash || text.back().raw == "-&gt;" || text.back().raw == "→")) {
    text = text.first(text.size() - 1);
  }
  return text;
}

Add to_task(Tokens tokens, const StatusSet& statuses) {
  Marks marks;
  const Tokens text = split_task(tokens, statuses, marks);
  return {std::string(text_of(text)), std::move(marks.assign), marks.status()};
}

Reading read_bare_text(const Input& input) {
  const StatusSet& statuses = input.vocabulary.statuses;
  Marks marks;
  const Tokens text = split_task(input.line, statuses, marks);
  Add add{std::string(text_of(text)), std::move(marks.assign), marks.status()};
  const auto stray = std::find_if(text.begin(), text.end(), [](const Token& token) {
    return token.kind == Kind::kStatus && token.starts_word && !token.literal;
  });
  if (stray == text.end()) return {.command = std::move(add), .by_default = true};

  std::string without(text_of({text.begin(), stray}));
  without.append(" ").append(text_of({stray + 1, text.end()}));
  const std::vector<Token> rest = tokenize(without);
  Commands options;
  for (const Status* status : statuses_near(*stray, statuses)) {
    if (rest.empty()) break;
    Add option = to_task(rest, statuses);
    for (const std::string& user : add.users) add_once(option.users, user);
    option.status = status->name;
    options.emplace_back(std::move(option));
  }
  return ask_or_add(
      input, std::move(options),
      status_of(*stray, statuses) == nullptr
          ? unknown_status_message(*stray, statuses)
          : "Is " + in_quotes('!' + stray->key) + " the task's status, or part of its text?");
}

}  // namespace slack::incident::grammar
