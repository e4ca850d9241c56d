#include "slack/domain/incident/grammar/help.h"

#include <algorithm>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident {
namespace grammar {
namespace {

constexpr std::size_t kHelpLineCharsMax = 2000;   // See help.h.
constexpr std::size_t kCommandNameCharsMax = 32;  // Slack's limit for a slash command.

constexpr std::pair<Section, std::string_view> kSectionTitles[] = {
    {Section::kTasks, "Tasks"},
    {Section::kIncident, "The incident"},
    {Section::kCorrections, "Corrections"},
    {Section::kPaging, "Paging"},
    {Section::kOther, "Other"}};

// Topics that are not verbs.
constexpr std::pair<std::string_view, std::string_view> kGuides[] = {
    {"users",
     "Pick people or user groups from the list that Slack opens when you type `@`. `me` is you.\n"
     "Users at the start or end of a task are its assignees. A user who is part of the sentence, "
     "as in \"get approval from @ann\", stays in the text."},
    {"input",
     "A line is a command if its first words and their arguments fit one. It becomes a task if it "
     "reads as one, or starts with `add`. After a mention of Muster, a task needs `add` or a "
     "leading assignee. Otherwise Muster changes nothing and asks, as it does if the line asks for "
     "people.\n"
     "Case, formatting and small words don't matter: \"Task 3 is done.\" works. Text in quotes or "
     "backticks is never read as a user or a status.\n"
     "Each line of a message is one task or command. Indent a line to continue the task above "
     "it. A message that starts with a note or an update is one text."}};

std::string code_list(const std::vector<std::string_view>& items, std::string_view prefix = {}) {
  std::string out;
  for (const std::string_view item : items)
    out.append(out.empty() ? "`" : ", `").append(prefix).append(item) += '`';
  return out;
}

std::string usage_line(const Verb& verb, std::string_view prefix) {
  return code_list(split(verb.usage, ';'), prefix) + " — " + std::string(verb.summary);
}

// The verb's words that its usage does not show.
std::vector<std::string_view> other_words(const Verb& verb) {
  std::vector<std::string_view> words = split(verb.names, ' ');
  for (const std::string_view word : split(verb.synonyms, ' ')) words.push_back(word);
  for (const std::string_view form : split(verb.usage, ';'))
    std::erase(words, form.substr(0, form.find_first_of(" :")));
  return words;
}

std::string statuses_line(const StatusSet& statuses) {
  std::string out = "Task statuses:";
  for (const Status& status : statuses.all())
    out.append("  ").append(status.emoji).append(" `!").append(status.name) += '`';
  return out;
}

std::string severities_line(const Vocabulary& vocabulary) {
  std::string out = "Severities:";
  for (const Severity& severity : vocabulary.severities) {
    out.append("\n• `sev ").append(severity.name).append("` ").append(escape(severity.label));
    if (!severity.description.empty()) out.append(" — ").append(escape(severity.description));
  }
  return shorten(out, kHelpLineCharsMax, kHelpLineCharsMax);
}

std::vector<std::string> overview_lines(const std::string& prefix, const Vocabulary& vocabulary) {
  std::vector<std::string> lines;
  for (const auto& [section, title] : kSectionTitles) {
    lines.push_back('*' + std::string(title) + '*');
    for (const Verb& verb : verbs()) {
      if (verb.section == section) lines.push_back(usage_line(verb, prefix));
    }
  }
  lines.push_back(statuses_line(vocabulary.statuses));
  lines.push_back("See also " + code_list({"help input", "help users"}, prefix) + '.');
  return lines;
}

}  // namespace
}  // namespace grammar

std::vector<std::string> help_topics() {
  std::vector<std::string> topics;
  for (const grammar::Verb& verb : grammar::verbs()) {
    grammar::add_once(topics, std::string(verb.name()));
  }
  for (const auto& [topic, text] : grammar::kGuides) topics.emplace_back(topic);
  return topics;
}

std::vector<std::string> help_lines(std::string_view topic, const Vocabulary& vocabulary) {
  std::string prefix;
  append_escaped_cut(prefix, vocabulary.command_name, grammar::kCommandNameCharsMax);
  prefix += ' ';
  std::vector<std::string> lines;
  for (const auto& [name, text] : grammar::kGuides) {
    if (name != topic) continue;
    for (const std::string_view line : grammar::split(text, '\n')) lines.emplace_back(line);
  }
  for (const grammar::Verb* verb : grammar::verbs_called(topic)) {
    lines.push_back(grammar::usage_line(*verb, prefix));
    if (!verb->details.empty()) lines.emplace_back(verb->details);
    if (const auto words = grammar::other_words(*verb); !words.empty())
      lines.push_back("Other words for it: " + grammar::code_list(words));
  }
  if (grammar::has_word("add list set status", topic))
    lines.push_back(grammar::statuses_line(vocabulary.statuses));
  if (grammar::has_word("declare sev", topic))
    lines.push_back(grammar::severities_line(vocabulary));
  return lines.empty() ? grammar::overview_lines(prefix, vocabulary) : lines;
}

std::string command_reference() {
  std::string out = "| After `/ir` | Effect | Other words |\n| --- | --- | --- |\n";
  for (const grammar::Verb& verb : grammar::verbs()) {
    out.append("| ")
        .append(grammar::code_list(grammar::split(verb.usage, ';')))
        .append(" | ")
        .append(verb.summary);
    if (!verb.details.empty()) out.append(" ").append(verb.details);
    const std::string words = grammar::code_list(grammar::other_words(verb));
    out.append(" | ").append(words).append(words.empty() ? "|\n" : " |\n");
  }
  return out;
}

}  // namespace slack::incident
