#include "slack/domain/incident/grammar/reading.h"

#include <algorithm>
#include <utility>

#include "slack/base/markup/markup.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/grammar/description.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kQuotedShownMax = 60;   // Enough to recognize one's own words.
constexpr std::size_t kQuotedCharsMax = 200;  // Leaves room for links.

using Excess = std::optional<std::string>;

Excess text_excess(std::string_view what, std::string_view markup, std::size_t chars_max) {
  if (markup.size() <= chars_max) return std::nullopt;
  const std::size_t chars = shown_length(markup);
  if (chars > chars_max) {
    return "That " + std::string(what) + " has " + std::to_string(chars) +
           " characters, and the limit is " + std::to_string(chars_max) +
           ". Shorten it and post the rest in the channel.";
  }
  if (markup.size() <= kMarkupBytesMax) return std::nullopt;
  return "That " + std::string(what) + " is too long with its links. Shorten it or remove a link.";
}

Excess count_excess(std::string_view what, std::size_t count, std::size_t max) {
  if (count <= max) return std::nullopt;
  return "One command can name at most " + std::to_string(max) + ' ' + std::string(what) +
         ". Send it in parts.";
}

struct LimitCheck {
  Excess operator()(const auto&) const { return std::nullopt; }
  Excess operator()(const Note& note) const {
    return text_excess("note", note.text, kTextCharsMax);
  }
  Excess operator()(const ChangeNote& change) const {
    return text_excess("note", change.text.value_or(""), kTextCharsMax);
  }
  Excess operator()(const Declare& declare) const {
    return text_excess("title", declare.title, kTitleCharsMax);
  }
  Excess operator()(const StartPage& page) const {
    if (Excess excess = count_excess("people", page.users.size(), kUsersMax)) return excess;
    return text_excess("text", page.text, kPageTextCharsMax);
  }
  Excess operator()(const OnCall& command) const {
    if (command.duration <= kOverrideMax) return std::nullopt;
    return "A shift can be taken or given for at most " + std::to_string(kOverrideMax.count()) +
           " days.";
  }
  Excess operator()(const List& list) const {
    return count_excess("people", list.users.size(), kUsersMax);
  }
  Excess operator()(const TaskAction& action) const {
    return count_excess("tasks", action.tasks.size(), kRefsMax);
  }

  Excess operator()(const Add& add) const {
    if (Excess excess = count_excess("people", add.users.size(), kUsersMax)) return excess;
    return text_excess("text", add.text, kTextCharsMax);
  }

  Excess operator()(const Update& update) const {
    const std::size_t users = update.assign.size() + update.unassign.size();
    if (Excess excess = count_excess("people", users, kUsersMax)) return excess;
    if (update.text) return text_excess("text", *update.text, kTextCharsMax);
    return count_excess("tasks", update.tasks.size(), kRefsMax);
  }

  Excess operator()(const SetIncident& set) const {
    if (Excess excess = text_excess("title", set.title.value_or(""), kTitleCharsMax)) return excess;
    return text_excess("update", set.update.value_or(""), kTextCharsMax);
  }

  Excess operator()(const AddToPostmortem& add) const {
    return text_excess("text", add.text, kTextCharsMax);
  }

  Excess operator()(const SetCall& call) const {
    if (call.url.size() <= kCallUrlCharsMax) return std::nullopt;
    return "A call's link can have at most " + std::to_string(kCallUrlCharsMax) + " characters.";
  }

  Excess operator()(const SetRole& role) const {
    if (utf8_length(role.role) <= kRoleCharsMax) return std::nullopt;
    return "A role's name can have at most " + std::to_string(kRoleCharsMax) + " characters.";
  }

  Excess operator()(const Snooze& snooze) const {
    if (snooze.duration <= kSnoozeMax) return std::nullopt;
    return "A snooze can last at most " + std::to_string(kSnoozeMax.count() / 24) + " days.";
  }
};

}  // namespace

Reading ask(std::string message, Commands options) {
  Reading reading{Ask{std::move(message)}};
  for (Command& option : options) reading.options.push_back({std::move(option)});
  return reading;
}

Reading ask_or_add(const Input& input, Commands options, std::string message) {
  if (message.empty())
    message = "I'm not sure what you meant by " + in_quotes(text_of(input.line)) + '.';
  options.emplace_back(to_task(input.line, input.vocabulary.statuses));
  return ask(std::move(message), std::move(options));
}

std::string in_quotes(std::string_view markup) {
  std::string text = shorten(markup, kQuotedShownMax, kQuotedCharsMax);
  std::replace(text.begin(), text.end(), '\n', ' ');
  return "“" + text + "”";
}

bool is_question(Tokens line) {
  if (line.empty()) return false;
  const std::string_view last = line.back().raw;
  return last.ends_with('?') || last.ends_with("？") || last.ends_with("?!");
}

std::optional<std::string> exceeded_limit(const Command& command) {
  return std::visit(LimitCheck{}, command);
}

}  // namespace slack::incident::grammar
