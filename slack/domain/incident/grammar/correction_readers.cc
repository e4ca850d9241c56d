#include <algorithm>
#include <utility>

#include "slack/base/ids/slack_id.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/sentence.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/vocabulary/channel_key.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kTimeTokensMax = 12;  // "at Mon 4 Jan 2027 11:54:09 UTC", with its colons.
constexpr std::size_t kNoteIdChars = 16;

// In "13:50: text", the first colon is part of the time.
bool ends_head(Tokens tokens, std::size_t at) {
  const bool apart = at + 1 == tokens.size() || tokens[at + 1].starts_word;
  return apart && (tokens[at].kind == Kind::kColon || tokens[at].kind == Kind::kDash);
}

// "started 13:50", "it was detected at 2pm", "resolved 20m ago", "set the start time to 13:50"
Match read_key_time(const Input& input, Tokens tokens) {
  constexpr std::string_view kVerbs[] = {"started began", "detected noticed",
                                         "resolved resolve ended"};
  constexpr std::string_view kNouns[] = {"start", "detection", "end resolution"};
  const Tokens rest = skip(tokens, "set change the this it incident was actually");
  if (rest.size() < 2) return std::nullopt;
  const auto names = [&](std::string_view words) { return is(rest[0], words); };
  const bool is_noun = std::ranges::any_of(kNouns, names);
  const auto& words = is_noun ? kNouns : kVerbs;
  const auto* verb = std::ranges::find_if(words, names);
  const Tokens when = skip(rest.subspan(1), is_noun ? "time to was is" : "");
  if (verb == std::end(words) || when.empty()) return std::nullopt;
  if (is(rest[0], "resolve") && rest[1].kind == Kind::kColon) return std::nullopt;  // An update.
  const auto which = static_cast<KeyTime>(verb - std::begin(words));
  if (const auto time = time_in(when)) {
    const SetTime timed{which, *time};
    if (is_question(tokens)) return ask_or_add(input, {Show{}, timed});
    // "start at 14:00" can be an instruction.
    return is_noun && !is(rest[1], "time") ? ask_or_add(input, {timed}) : Reading{timed};
  }
  if (is_noun) return std::nullopt;
  // "resolved 3 5" finishes tasks.
  const bool numbers = std::ranges::all_of(
      when, [](const Token& token) { return is_padding(token) || parse_ref(token.key); });
  const bool may_be_tasks = numbers || (which == KeyTime::kResolved && is(when[0], "a the"));
  if (may_be_tasks || !is_about_time(when)) return std::nullopt;
  return ask(in_quotes(text_of(when)) +
                 " is not a time that I can read. Give one such as `13:50`, `yesterday 9pm`, "
                 "`2026-03-01 13:50 UTC` or `20m ago`.",
             {Note{std::nullopt, std::string(text_of(input.line))}});
}

// Returns what SetMark::original holds, or "".
std::string original_in(Tokens tokens) {
  const std::string_view text = text_of(skip(tokens, "of the incident in"));
  if (text.starts_with("<#") && text.find('>') + 1 == text.size()) {
    const std::string_view channel = text.substr(2, text.find_first_of("|>") - 2);
    return is_slack_id(channel) ? std::string(channel) : "";
  }
  if (!text.empty() && skip(tokens, "of the previous last one incident").empty())
    return std::string(kPreviousWord);
  const auto fits = [](char c) { return is_letter(c) || is_digit(c) || c == '/' || c == '~'; };
  const bool is_id =
      std::ranges::count(text, '/') == 1 && std::ranges::all_of(text, fits) &&
      (text.starts_with('T') || text.starts_with('E') || text.starts_with(kDefaultWorkspace));
  return is_id ? std::string(text) : "";
}

// "drill", "mark as false alarm", "this is a duplicate of #inc-42", "not a drill"
Match read_mark(const Input& input, Tokens tokens) {
  const bool ordered = is(tokens[0], "mark");
  Tokens rest = skip(tokens, "mark the this it it's incident is was as just only a an");
  const bool negated = !rest.empty() && is(rest[0], "not");
  if (negated) rest = skip(rest.subspan(1), "a");
  if (rest.empty() || rest[0].literal || is_question(tokens)) return std::nullopt;
  SetMark mark;
  if (is(rest[0], "drill")) {
    mark.kind = MarkKind::kDrill;
  } else if (rest.size() > 1 && is(rest[0], "false") && is(rest[1], "alarm positive")) {
    mark.kind = MarkKind::kFalseAlarm;
    rest = rest.subspan(1);
  } else if (is(rest[0], "duplicate dupe")) {
    mark.kind = MarkKind::kDuplicate;
    mark.original = original_in(rest.subspan(1));
  } else if (!ordered || negated || !is(rest[0], "real")) {
    return std::nullopt;
  }
  const bool names_other =
      mark.kind == MarkKind::kDuplicate && rest.size() > 1 && is(rest[1], "of");
  if (mark.original.empty() && !names_other && !means_incident(rest.subspan(1)))
    return std::nullopt;
  if (negated) mark = {};
  if (mark.kind == MarkKind::kDuplicate && mark.original.empty()) {
    return ask_or_add(input, {},
                      "Of which incident? Pick its channel from the list that Slack opens when you "
                      "type `duplicate of #`.");
  }
  if (ordered || input.vocabulary.source != Source::kMention) return Reading{mark};
  return ask_or_add(input, {mark, Note{std::nullopt, std::string(text_of(input.line))}},
                    "Did you mean one of these?");
}

bool is_note_ref(const Token& token) {
  const std::string_view key = token.key;
  const auto hex = [](char c) { return is_digit(c) || (c >= 'a' && c <= 'f') || c == '-'; };
  if (key.size() >= kNoteIdChars) return std::ranges::all_of(key, hex);
  const auto number = parse_ref(key);
  return token.kind == Kind::kWord && number && number->suffix == 0;
}

// "edit note 2: text", "remove my last note"
Match read_note_change(const Input& input, Tokens tokens) {
  const bool edits = is(tokens[0], "edit correct");
  if (!edits && !is(tokens[0], "remove delete")) return std::nullopt;
  Tokens rest = skip(tokens.subspan(1), "my the that last latest");
  if (rest.empty() || !is(rest[0], "note notes") || (!edits && is_question(tokens)))
    return std::nullopt;
  const bool plural = is(rest[0], "notes");
  rest = rest.subspan(1);
  ChangeNote change;
  if (!rest.empty() && is_note_ref(rest[0])) {
    change.note = rest[0].key.substr(rest[0].key.starts_with('#') ? 1 : 0);
    rest = rest.subspan(1);
  }
  if (!edits) {
    if (skip(rest).empty() && (!plural || !change.note.empty())) return Reading{change};
    if (change.note.empty()) return std::nullopt;
    return ask_or_add(input, {Show{Report::kNotes}}, "Please remove one note at a time.");
  }
  if (skip(rest).empty()) {
    return ask("Give the new text, as in `edit note 2: TEXT`.", {Show{Report::kNotes}});
  }
  const bool marked = ends_head(rest, 0);
  if (!marked && change.note.empty()) return std::nullopt;
  change.text = text_of(rest.subspan(marked ? 1 : 0));
  return marked ? Reading{change} : ask_or_add(input, {change});
}

// Only "at" or "ago" show that a time is not part of the text, as it is in "note 1.25 - load".
Match split_past_note(std::optional<TaskRef> task, Tokens rest) {
  if (rest.size() < 2 || rest[0].kind != Kind::kWord || rest[0].literal) return std::nullopt;
  for (std::size_t size = std::min(kTimeTokensMax, rest.size() - 1); size > 0; --size) {
    const Token& last = rest[size - 1];
    if (!is(rest[0], "at") && !is(last, "ago")) continue;
    if (is(last, "at on about around") || is(last, kCourtesies)) continue;
    const bool marked = ends_head(rest, size) && size + 1 < rest.size();
    if (!marked && !rest[size].starts_word) continue;
    const auto time = time_in(rest.first(size));
    if (!time) continue;
    return Reading{Note{task, std::string(text_of(rest.subspan(marked ? size + 1 : size))), time,
                        std::string(marked ? "" : text_of(rest))}};
  }
  return std::nullopt;
}

// "note at 13:50: text", "note 3 at 13:50: text", "note 20m ago text"
Match read_past_note(const Input& input, Tokens tokens) {
  if (tokens.size() < 3 || !is(tokens[0], "note")) return std::nullopt;
  if (Match match = split_past_note(std::nullopt, tokens.subspan(1))) return match;
  const auto task = parse_ref(tokens[1].key);
  const bool names_task = task && (input.has_task(*task) || is(tokens[2], "at"));
  return names_task ? split_past_note(task, tokens.subspan(2)) : std::nullopt;
}

// Tells "checkout failed for an hour" from the rest of a task such as "cause of the failed deploy".
bool reads_as_section_text(Tokens text) {
  return !is(text[0], "of for on from analysis") &&
         (form_of(text) == SentenceForm::kStatement ||
          std::ranges::any_of(text, [](const Token& token) {
            return is_finite_verb(token) || token.key.ends_with("ed");
          }));
}

// "impact: text", "root cause: text", "lessons learned: text"
Match read_section(const Input& input, Tokens tokens) {
  if (tokens.size() > 1 && is(tokens[0], "root") && is(tokens[1], "cause"))
    tokens = tokens.subspan(1);
  const std::string section = is(tokens[0], "lesson") ? "lessons" : tokens[0].key;
  if (tokens[0].literal || !std::ranges::contains(kPostmortemSections, section))
    return std::nullopt;
  const Tokens rest = tokens.subspan(tokens.size() > 1 && is(tokens[1], "learned learnt") ? 2 : 1);
  if (rest.size() > 1 && rest[0].kind != Kind::kColon && reads_as_section_text(rest)) {
    return ask_or_add(input, {AddToPostmortem{section, std::string(text_of(rest))}});
  }
  // "summary" alone asks for the incident's status.
  if (rest.empty() ? section == "summary" : rest[0].kind != Kind::kColon) return std::nullopt;
  if (rest.size() > 1)
    return Reading{AddToPostmortem{section, std::string(text_of(rest.subspan(1)))}};
  return ask_or_add(input, {},
                    "To add to the postmortem, give the text, as in `" + section + ": TEXT`.");
}

// "postmortem in review", "publish the postmortem"
Match read_postmortem_state(const Input& input, Tokens tokens) {
  constexpr std::string_view kPostmortem = "postmortem post-mortem";
  constexpr std::string_view kStates = "publish published review draft";
  const auto is_part = [&](const Token& token) {
    return is(token, kPostmortem) || is(token, kStates) || is(token, "mark set") ||
           is_function_word(token);
  };
  // "draft the postmortem" and "review the postmortem" are tasks.
  if (is(tokens[0], "review draft")) return std::nullopt;
  if (!std::ranges::all_of(tokens, is_part) || !has_any(tokens, kPostmortem) ||
      !has_any(tokens, kStates)) {
    return std::nullopt;
  }
  return ask_or_add(input, {}, "Set the postmortem's state in the console, which `web` opens.");
}

}  // namespace

Match read_correction(const Input& input, Tokens tokens) {
  for (const auto read : {read_section, read_postmortem_state, read_past_note, read_note_change,
                          read_key_time, read_mark}) {
    if (Match match = read(input, tokens)) return match;
  }
  return std::nullopt;
}

}  // namespace slack::incident::grammar
