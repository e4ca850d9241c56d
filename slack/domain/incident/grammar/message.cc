#include "slack/domain/incident/grammar/message.h"

#include <algorithm>
#include <utility>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::string_view kFence = "```";

// Removes the first line from `text`. A code block does not end a line.
std::string_view take_line(std::string_view& text) {
  std::size_t end = text.find('\n');
  for (std::size_t at = 0; end != text.npos;) {
    const std::size_t open = text.substr(0, end).find(kFence, at);
    const std::size_t close = open == text.npos ? open : text.find(kFence, open + kFence.size());
    if (close == text.npos) break;
    at = close + kFence.size();
    end = text.find('\n', at);
  }
  const std::string_view line = text.substr(0, end);
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

std::string_view joined(std::string_view first, std::string_view last) {
  return {first.data(), last.data() + last.size()};
}

// The length of a list number such as "1. " or "2) " at the front, or 0.
std::size_t list_number_bytes(std::string_view line) {
  const std::size_t begin = std::min(line.find_first_not_of(' '), line.size());
  const std::size_t end = std::min(line.find_first_not_of("0123456789", begin), line.size());
  const std::string_view rest = line.substr(end);
  return end > begin && (rest.starts_with(". ") || rest.starts_with(") ")) ? end + 2 : 0;
}

// Whether a command may be one of several in a message.
bool can_be_batched(const Command& command) {
  const Declare* declare = std::get_if<Declare>(&command);
  return is_change(command) && !std::holds_alternative<Undo>(command) &&
         (declare == nullptr || declare->place == Place::kHere);
}

bool is_about_tasks(const Command& command) {
  return std::holds_alternative<Add>(command) || std::holds_alternative<Update>(command) ||
         std::holds_alternative<TaskAction>(command);
}

// Whether the command is a note, a status update or text for the postmortem. In a message's first
// line, its text takes the whole message. In a later line, it runs to the next command. Text for
// the postmortem also ends at the next section.
bool has_long_text(const Command& command) {
  const SetIncident* set = std::get_if<SetIncident>(&command);
  const ChangeNote* change = std::get_if<ChangeNote>(&command);
  const Publish* publish = std::get_if<Publish>(&command);
  return std::holds_alternative<Note>(command) || (publish != nullptr && !publish->text.empty()) ||
         std::holds_alternative<AddToPostmortem>(command) || (set != nullptr && set->update) ||
         (change != nullptr && change->text);
}

bool has_task_text(const Command& command) {
  const Update* update = std::get_if<Update>(&command);
  return std::holds_alternative<Add>(command) || (update != nullptr && update->text);
}

// Whether a line ends the text of a note. "10: restarted" and "declare it over" do not.
bool starts_command(const Line& line) {
  const Command& command = line.reading.command;
  if (line.slash || line.bullet) return line.slash;
  return line.adds || (is_change(command) && !has_task_text(command) &&
                       !std::holds_alternative<Declare>(command));
}

// Whether the line has the form of "Status: resolved", as those of a pasted report do.
bool is_labeled(std::string_view line) {
  const std::vector<Token> tokens = tokenize(line);
  return tokens.size() > 1 && tokens[1].kind == Kind::kColon &&
         !std::ranges::all_of(tokens[0].raw, is_lower);
}

// Whether `next` continues the text of a task in the line before it.
bool continues(std::string_view before, std::string_view next, const Line& line) {
  if (line.slash || line.adds || list_number_bytes(next) > 0 || starts_command(line)) return false;
  if (trim(next).starts_with("&gt;") || trim(next).starts_with(kFence)) return true;
  if (line.bullet) return false;
  if (next.starts_with("  ") || trim(before).ends_with(',') || trim(before).ends_with(':'))
    return true;
  // A link or assignees on a line of their own.
  const std::vector<Token> tokens = tokenize(next);
  return std::all_of(tokens.begin(), tokens.end(), [](const Token& token) {
    return token.raw.starts_with('<') || token.kind == Kind::kUser || token.kind == Kind::kStatus ||
           is_padding(token);
  });
}

// "@ann check the logs"
bool starts_with_assignee(const Line& line, const Add& add) {
  const std::vector<Token> tokens = tokenize(line.body);
  const auto first = std::ranges::find_if(
      tokens, [](const Token& token) { return !is_padding(token) && token.kind != Kind::kStatus; });
  return first != tokens.end() && first->kind == Kind::kUser &&
         std::ranges::contains(add.users, first->key);
}

class MessageReader {
 public:
  MessageReader(std::string_view markup, const Vocabulary& vocabulary)
      : markup_(markup), rest_(markup), vocabulary_(vocabulary) {}

  Message read() {
    while (!rest_.empty() && lines_.size() <= kCommandsMax) read_next();
    if (lines_.empty()) return {{adds_ ? Command(OpenForm{}) : Show{}}};
    if (lines_.size() > kCommandsMax) {
      return {{Ask{"One message can have at most " + std::to_string(kCommandsMax) +
                   " tasks or commands. Send it in parts."}}};
    }
    for (const Line& line : lines_) {
      if (auto excess = exceeded_limit(line.reading.command)) return {{Ask{std::move(*excess)}}};
    }
    Message message;
    if (lines_.size() == 1) {
      if (needs_consent(lines_[0])) return offer_tasks({lines_[0].reading.command});
      message.commands.push_back(std::move(lines_[0].reading.command));
      message.options = std::move(lines_[0].reading.options);
      return message;
    }
    for (const Line& line : lines_) message.commands.push_back(line.reading.command);
    const auto unclear =
        std::find_if_not(message.commands.begin(), message.commands.end(), can_be_batched);
    if (unclear == message.commands.end()) {
      const auto unsure = [&](const Line& line) { return needs_consent(line); };
      return std::ranges::any_of(lines_, unsure) ? offer_tasks(message.commands) : message;
    }
    return ask_about(static_cast<std::size_t>(unclear - message.commands.begin()),
                     message.commands);
  }

 private:
  // A mention is usually conversation, so it adds a task only with `add` or a leading assignee.
  bool needs_consent(const Line& line) const {
    const Add* add = std::get_if<Add>(&line.reading.command);
    return vocabulary_.source == Source::kMention && add != nullptr && !says_add_ && !line.adds &&
           !starts_with_assignee(line, *add);
  }

  Message offer_tasks(Commands commands) const {
    const std::string text(trim(markup_));
    return {{Ask{"What should I do with " + in_quotes(text) +
                 "? Start with `add` to add a task at once."}},
            {std::move(commands), {Note{std::nullopt, text}}, {Help{}}}};
  }

  void read_next() {
    const std::string_view start = rest_;
    if (auto exact = only_adds_ ? std::nullopt : take_exact_form(rest_, vocabulary_)) {
      lines_.push_back({.reading = {std::move(*exact)},
                        .body = trim(start.substr(0, start.size() - rest_.size())),
                        .adds = true});
      return;
    }
    std::string_view text = take_line(rest_);
    const bool alone = lines_.empty() && !adds_ && trim(rest_).empty();
    const std::size_t number = alone ? 0 : list_number_bytes(text);
    text.remove_prefix(number);
    Line line = read_line(text, vocabulary_, adds_ || number > 0);
    if (line.adds && !alone && list_number_bytes(line.body) > 0) {
      line.body.remove_prefix(list_number_bytes(line.body));
      line.reading = {task_from(line.body)};
    }
    line.bullet = line.bullet || number > 0;
    if (lines_.empty() && (line.adds || (!alone && is_heading(line)))) {
      adds_ = true;
      says_add_ = line.adds;
      only_adds_ = !line.adds || line.body.empty() || line.bullet;
      if (!line.adds) return;
    }
    if (line.body.empty()) return;
    if (lines_.empty() && !alone && !line.adds) take_text_below_verb(line);
    if (!rest_.empty()) extend(text, line);
    if (!alone && !line.slash && !line.adds) settle(line);
    lines_.push_back(std::move(line));
  }

  // "todo:" above a list.
  static bool is_heading(const Line& line) {
    return line.body.ends_with(':') && skip(tokenize(line.body), kTaskNouns).empty();
  }

  // The line's command. For "note:" or the like, the one that it becomes with the text below it.
  Command completed(const Line& line) const {
    if (line.adds || !line.body.ends_with(':') || has_long_text(line.reading.command))
      return line.reading.command;
    return read_line(std::string(line.body) + " text", vocabulary_).reading.command;
  }

  bool starts_section(const Line& line) const {
    return std::holds_alternative<AddToPostmortem>(completed(line));
  }

  bool ends_long_text(std::string_view next, const Line& ahead, bool in_section) const {
    if (in_section && !ahead.bullet && starts_section(ahead)) return true;
    return !lines_.empty() && starts_command(ahead) && !is_labeled(next);
  }

  // "note" or "update" may stand alone above its text.
  void take_text_below_verb(Line& line) {
    const bool updates = line.reading.command == Command(OpenForm{FormKind::kUpdateIncident});
    if (!updates && to_lower(line.body) != "note") return;
    const std::string text(trim(std::exchange(rest_, {})));
    line.reading = {updates ? Command(SetIncident{.update = text}) : Note{std::nullopt, text}};
  }

  // Joins the lines that continue the text of `line`.
  void extend(std::string_view text, Line& line) {
    const Command& command = line.reading.command;
    // The text of "3:" starts on the next line.
    const bool open = line.body.ends_with(':') && !is_change(command);
    const bool long_text = !only_adds_ && has_long_text(completed(line));
    if (!long_text && !open && !has_task_text(command)) return;
    std::string_view last = text;
    const bool in_section = long_text && starts_section(line);
    if (long_text && lines_.empty() && !in_section) last = std::exchange(rest_, {});
    for (std::string_view rest = rest_; !rest.empty();) {
      const std::string_view next = take_line(rest);
      const Line ahead = read_line(next, vocabulary_, /*listed=*/true);
      if (long_text ? ends_long_text(next, ahead, in_section)
                    : trim(next).empty() || !continues(last, next, ahead)) {
        break;
      }
      last = next;
      rest_ = rest;
    }
    if (last.data() == text.data()) return;
    Line whole = read_line(joined(text, last), vocabulary_, /*listed=*/has_task_text(command));
    const Add* first = std::get_if<Add>(&command);
    if (first != nullptr)
      whole.reading.command = extended(*first, joined(text, last).substr(text.size()));
    whole.bullet = line.bullet;
    whole.adds = line.adds;
    line = std::move(whole);
  }

  // The marks of a task may end its first line or its last.
  Add extended(Add add, std::string_view continuation) const {
    const std::vector<Token> tokens = tokenize(continuation);
    Marks marks;
    const Tokens text =
        take_trailing_marks(tokens, vocabulary_.statuses, /*removals=*/false, marks);
    if (!text.empty()) add.text += joined(continuation, text.back().raw);
    for (const std::string& user : marks.assign) add_once(add.users, user);
    if (marks.status()) add.status = marks.status();
    return add;
  }

  // Decides what a line without a prefix means among other lines.
  void settle(Line& line) const {
    const Command& command = line.reading.command;
    if (std::holds_alternative<Add>(command)) return;
    // The items of a list are about tasks: "• declare an outage" is one.
    const bool clear = line.bullet ? is_about_tasks(command) : can_be_batched(command);
    if (only_adds_ || (adds_ && !clear)) {
      line.reading = {task_from(line.body)};
    } else if (!clear && is_change(command) && line.bullet) {
      line.reading = ask("Is " + in_quotes(line.body) + " a task or a command?",
                         {task_from(line.body), command});
    }
  }

  Add task_from(std::string_view text) const {
    const std::vector<Token> tokens = tokenize(text);
    return tokens.empty() ? Add{std::string(text)} : to_task(tokens, vocabulary_.statuses);
  }

  Message ask_about(std::size_t unclear, const Commands& commands) const {
    const Line& line = lines_[unclear];
    const std::string quoted = in_quotes(line.body);
    Message message{
        {Ask{line.reading.asks()
                 ? "I changed nothing, because the line " + quoted + " is unclear."
                 : "I changed nothing, because " + quoted + " must be sent on its own."}}};
    const auto offer = [&](const Commands& replacement) {
      Commands option = commands;
      const auto at = option.erase(option.begin() + static_cast<std::ptrdiff_t>(unclear));
      option.insert(at, replacement.begin(), replacement.end());
      if (std::all_of(option.begin(), option.end(), can_be_batched))
        message.options.push_back(std::move(option));
    };
    for (const Commands& option : line.reading.options) offer(option);
    message.options.resize(
        std::min<std::size_t>(message.options.size(), 2));  // Room for three more.
    if (!line.reading.asks()) offer({});
    Commands tasks;
    for (const Line& each : lines_) {
      const bool adds = std::holds_alternative<Add>(each.reading.command);
      tasks.push_back(adds ? each.reading.command : task_from(each.body));
    }
    message.options.push_back(std::move(tasks));
    message.options.push_back({task_from(markup_)});
    message.options.push_back({Note{std::nullopt, std::string(trim(markup_))}});
    return message;
  }

  std::string_view markup_;
  std::string_view rest_;
  const Vocabulary& vocabulary_;
  std::vector<Line> lines_;
  bool adds_ = false;       // `add` or a heading starts the message, so unclear lines are tasks.
  bool says_add_ = false;   // `add` starts the message.
  bool only_adds_ = false;  // `add` heads a list, so every line is a task.
};

}  // namespace

Message read_message(std::string_view markup, const Vocabulary& vocabulary) {
  return MessageReader(markup, vocabulary).read();
}

}  // namespace slack::incident::grammar
