#include <algorithm>
#include <utility>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/unicode.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/message.h"
#include "slack/domain/incident/grammar/readers.h"
#include "slack/domain/incident/grammar/task_phrase.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace slack::incident::grammar {
namespace {

bool is_bullet(Tokens tokens) {
  return tokens.size() > 1 && tokens[1].starts_word &&
         has_word("- – — * • ◦ ‣ ▪ ● · ☐ &gt;", tokens[0].raw);
}

// Splits a first word such as "done3", "sev-2" or "+fix" into the verb and its argument.
void split_glued_verb(std::vector<Token>& tokens, std::size_t first) {
  Token& token = tokens[first];
  if (token.kind != Kind::kWord) return;
  if (token.key.size() > 1 && token.raw.starts_with('+') && is_letter(token.key[1])) {
    Token text{Kind::kWord, token.raw.substr(1), token.key.substr(1)};
    token = {Kind::kPunctuation, token.raw.substr(0, 1), "+"};
    tokens.insert(tokens.begin() + static_cast<std::ptrdiff_t>(first) + 1, std::move(text));
    return;
  }
  const auto end = std::find_if_not(token.key.begin(), token.key.end(), is_lower);
  if (end == token.key.end()) return;
  const std::string verb(token.key.begin(), end);
  const auto found = verbs_called(verb);
  const bool severity = !found.empty() && found.front()->name() == "sev";
  const bool takes_number =
      severity || has_word(kTaskNouns, verb) || (!found.empty() && found.front()->takes_tasks());
  const std::string number(end + (severity && (*end == '-' || *end == '=') ? 1 : 0),
                           token.key.end());
  if (!takes_number || !(parse_ref(number) || (severity && number == "0"))) return;
  token.key = verb;
  Token argument{Kind::kWord, token.raw.substr(token.raw.size()), number, false, token.literal};
  tokens.insert(tokens.begin() + static_cast<std::ptrdiff_t>(first) + 1, std::move(argument));
}

// Reads tokens that start with a verb whose arguments follow it.
Match read_call(const Input& input, Tokens tokens, bool marked) {
  const Token& verb = tokens.front();
  const bool help = (verb.kind == Kind::kFlag && has_word("h help", verb.key)) || verb.raw == "/?";
  if (!help && verb.kind != Kind::kWord && verb.kind != Kind::kPunctuation) return std::nullopt;
  const bool colon = tokens.size() > 1 && tokens[1].kind == Kind::kColon;
  const Call call{input, verb, tokens.subspan(colon ? 2 : 1), marked || colon};
  // Punctuation joins the verb of "update, then restart" to a sentence.
  const bool joined = !colon && !skip(call.arguments).empty() && call.arguments[0].raw == ",";
  for (const Verb* found : verbs_called(help ? "help" : std::string_view(verb.key))) {
    if (joined && found->name() != "ack") continue;
    if (Match match = found->read(call)) return match;
  }
  return std::nullopt;
}

// Reads "set title to X", "show timeline" and "run playbook X" as the verb in second place.
Match read_introduced_call(const Input& input, Tokens tokens) {
  const bool sets = is(tokens.front(), "set change");
  const bool shows = is(tokens.front(), "show view list board what what's whats");
  if (!sets && !shows && !is(tokens.front(), "run start")) return std::nullopt;
  const Tokens rest = skip(tokens.subspan(1), "is the incident board");
  if (rest.empty())
    return shows && is(tokens.back(), "incident") ? Match(Reading{Show{}}) : std::nullopt;
  if (sets)
    return is(rest[0], "title sev severity status phase role")
               ? read_call(input, rest, is(rest[0], "title"))
               : std::nullopt;
  if (!shows)
    return is(rest[0], "playbook") ? read_call(input, rest, /*marked=*/false) : std::nullopt;
  Match match = read_call(input, rest, /*marked=*/false);
  const bool reads = match && !match->asks() && !is_change(match->command) &&
                     !std::holds_alternative<OpenForm>(match->command);
  return reads ? match : std::nullopt;
}

// Words about the incident that lack their verb: "P1", "monitoring", "close the incident".
Match read_incident_words(const Input& input, Tokens tokens) {
  // "this is a sev 2"
  const Tokens stated = skip(tokens, "the this it it's incident is now a an");
  if (const Severity* severity = severity_phrase(stated, input.vocabulary)) {
    const SetIncident set{.severity = severity->name};
    const bool asks = is(tokens.front(), "is") || is_question(tokens);
    return asks ? ask_or_add(input, {set}) : Reading{set};
  }
  // "downgrade to sev 3"
  const Tokens level = skip(tokens.subspan(1), "it this to a an is should be");
  if (level.size() + 1 < tokens.size()) {
    const Severity* severity = severity_phrase(level, input.vocabulary);
    if (severity != nullptr) return ask_or_add(input, {SetIncident{.severity = severity->name}});
  }
  // "all clear"
  const Tokens state = skip(tokens, "all everything we we're it it's is are");
  if (!state.empty() && is(tokens.front(), "all everything we we're it it's") &&
      is(state.front(), kRecoveryWords) && means_incident(state.subspan(1))) {
    return ask_or_add(input, {SetIncident{.phase = std::string(kResolved)}});
  }
  const Tokens rest = skip(tokens, "the this incident is now");
  if (rest.empty() || !means_incident(rest.subspan(1))) return std::nullopt;
  if (is_phase(rest.front())) return ask_or_add(input, {SetIncident{.phase = rest.front().key}});
  if (std::none_of(tokens.begin(), tokens.end(),
                   [](const Token& token) { return is(token, "incident"); }))
    return std::nullopt;
  if (is(rest.front(), "close closed end finish over done"))
    return ask_or_add(input, {SetIncident{.phase = std::string(kResolved)}});
  if (is(rest.front(), "new start open create")) return Reading{OpenForm{FormKind::kDeclare}};
  return std::nullopt;
}

// Asks about a first word that misses a verb by one letter, if that verb's arguments fit.
Match read_typo(const Input& input, Tokens tokens) {
  const Token& word = tokens.front();
  if (word.kind != Kind::kWord || word.key.size() < 2 || !verbs_called(word.key).empty())
    return std::nullopt;
  Commands options;
  for (const std::string_view name : names_near(word.key)) {
    const Tokens rest = tokens.subspan(1);
    if (name == "add" && !rest.empty()) {
      // "and", "odd" and "AD" are words of their own.
      const bool slip =
          word.key.starts_with("add") || word.key.find_first_not_of("ad") == std::string::npos;
      if (slip && word.raw != "AD") options.emplace_back(to_task(rest, input.vocabulary.statuses));
      continue;
    }
    std::vector<Token> corrected(tokens.begin(), tokens.end());
    corrected.front().key = name;
    const Match match = name == "add" ? Match(Reading{OpenForm{}})
                                      : read_command({corrected, input.vocabulary}, corrected);
    // Any text fits a note, and many words are close to "note", "title" and "role".
    if (!match || match->asks() || has_word("note title role", name)) continue;
    options.push_back(match->command);
  }
  if (options.empty()) return std::nullopt;
  return ask_or_add(input, std::move(options),
                    in_quotes(word.raw) + " is not a command. Did you mean one of these?");
}

// Asks about "frobnicate 1" and "bump 1 2 !red", where the tasks exist.
Match read_unknown_verb(const Input& input, Tokens tokens) {
  const Token& word = tokens.front();
  if (word.kind != Kind::kWord || tokens.size() < 2 ||
      !std::all_of(word.key.begin(), word.key.end(), is_lower))
    return std::nullopt;
  if (!parse_ref(tokens[1].key) && !is(tokens[1], "task")) return std::nullopt;
  if (duration_in(tokens.subspan(1))) return std::nullopt;  // "mute 1h"
  const Phrase phrase = scan_phrase(tokens.subspan(1), input.vocabulary.statuses);
  const auto exists = [&](const TaskRef& task) { return input.has_task(task); };
  if (!phrase.rest.empty() || phrase.tasks.empty() ||
      !std::all_of(phrase.tasks.begin(), phrase.tasks.end(), exists)) {
    return std::nullopt;
  }
  Commands options;
  if (const Match match = read_task_phrase(input, tokens.subspan(1), phrase);
      match && !match->asks())
    options.push_back(match->command);
  Reading reading =
      ask_or_add(input, std::move(options), in_quotes(word.raw) + " is not a command.");
  reading.options.push_back({Help{}});
  return reading;
}

// An item of a list needs no other sign of being a task.
Reading read_tokens(const Input& input, bool listed) {
  Tokens tokens = input.line;
  while (tokens.size() > 1 && (is(tokens[0], kCourtesies) || is(tokens[0], kInterjections) ||
                               (tokens[0].kind == Kind::kPunctuation && tokens[0].key.empty()))) {
    tokens = tokens.subspan(1);
  }
  // In "`status` returns 500", the code is the subject of a task.
  const bool code_then_prose =
      tokens[0].literal &&
      std::any_of(tokens.begin(), tokens.end(),
                  [](const Token& token) {
                    return !token.literal && token.kind == Kind::kWord && !is_numeric(token);
                  }) &&
      !parse_ref(tokens[0].key);
  Match match = code_then_prose ? std::nullopt : read_command(input, tokens);
  if (!match && !tokens[0].literal) match = read_typo(input, tokens);
  if (!match) match = read_unknown_verb(input, tokens);
  if (match) return *std::move(match);
  Reading reading = read_bare_text(input);
  if (!reading.by_default || listed) return reading;
  return read_free_text(input, tokens, std::get<Add>(std::move(reading.command)));
}

// The number of tokens that the `add` at the front takes, or 0 if there is none.
std::size_t add_verb_size(Tokens tokens) {
  const std::size_t at = tokens.size() > 1 && is(tokens[0], kCourtesies) ? 1 : 0;
  const Token& verb = tokens[at];
  if (tokens.size() > at + 3 && is(verb, "add new create") && is(tokens[at + 1], "task") &&
      tokens[at + 2].kind == Kind::kColon)
    return at + 3;
  if (verb.kind != Kind::kWord && verb.kind != Kind::kPunctuation) return 0;
  const auto found = verbs_called(verb.key);
  if (found.empty() || found.front()->shape() != Shape::kDescription) return 0;
  if (at + 1 == tokens.size() || tokens[at + 1].starts_word) return at + 1;
  return tokens[at + 1].kind == Kind::kColon ? at + 2 : 0;
}

Line read_unwrapped(std::string_view markup, const Vocabulary& vocabulary, bool listed) {
  std::vector<Token> tokens = tokenize(markup);
  Line line{.reading = {Show{}}};
  std::size_t first = 0;
  for (; first < tokens.size(); ++first) {
    const std::string& key = tokens[first].key;
    if (key.starts_with('/') && (key == "/ir" || key == casefold(vocabulary.command_name))) {
      line.slash = true;
    } else if (!line.bullet && is_bullet(Tokens(tokens).subspan(first))) {
      line.bullet = true;
    } else {
      break;
    }
  }
  if (first == tokens.size()) return line;
  split_glued_verb(tokens, first);
  const auto joined = join_names(Tokens(tokens).subspan(first), vocabulary);
  Tokens body = joined ? Tokens(*joined) : Tokens(tokens).subspan(first);
  if (!joined) {
    line.reading = ask_or_add({body, vocabulary}, {}, escape(joined.error().message) + '.');
  } else if (const std::size_t size = add_verb_size(body); size > 0) {
    line.adds = true;
    body = body.subspan(size);
    if (is_bullet(body) && body[0].raw != "&gt;") {
      line.bullet = true;
      body = body.subspan(1);
    }
    line.reading = {body.empty() ? Command(OpenForm{}) : to_task(body, vocabulary.statuses)};
    const bool may_ask = vocabulary.has_buttons() && !listed && !line.bullet && size == 1 &&
                         is(tokens[first], "add");
    if (Match match = may_ask ? ask_about_added_people({body, vocabulary}, body) : std::nullopt)
      line.reading = *std::move(match);
  } else {
    const Input input{body, vocabulary};
    line.reading = with_doubts(input, read_tokens(input, listed || line.bullet));
  }
  line.body = text_of(body);
  return line;
}

// The inside of a line that is bold, italic, struck through or code as a whole. Otherwise empty.
std::string_view inside_formatting(std::string_view line) {
  constexpr std::string_view kFormatting = "*_~`";
  const std::size_t depth = line.find_first_not_of(kFormatting);
  if (depth == 0 || depth == line.npos || 2 * depth >= line.size()) return {};
  const std::string_view opening = line.substr(0, depth);
  const std::string_view inside = line.substr(depth, line.size() - 2 * depth);
  const bool closed = std::equal(opening.begin(), opening.end(), line.rbegin());
  // In "*a* and *b*", the first mark closes early. An underscore may be part of a word.
  const bool whole = !inside.contains(opening.back() == '_' ? "_ " : opening.substr(depth - 1));
  return closed && whole && !inside.contains('\n') ? inside : std::string_view{};
}

}  // namespace

Match read_command(const Input& input, Tokens tokens) {
  if (Match match = read_named_answer(input, tokens)) return match;
  return read_unnamed_command(input, tokens);
}

Match read_unnamed_command(const Input& input, Tokens tokens) {
  for (const auto read :
       {read_pager_command, read_follow_up_command, read_label_command, read_correction}) {
    if (Match match = read(input, tokens)) return match;
  }
  // A phrase with task numbers comes next: "resolve 3" finishes a task.
  const Phrase phrase = scan_phrase(tokens, input.vocabulary.statuses);
  const bool numbered = !phrase.tasks.empty();
  if (Match match = numbered ? read_task_phrase(input, tokens, phrase) : std::nullopt) return match;
  Match match = read_steering(input, tokens);
  if (!match) match = read_introduced_call(input, tokens);
  if (!match) match = read_call(input, tokens, /*marked=*/false);
  if (!match) match = read_on_call_question(input, tokens);
  if (!match) match = read_lead(input, tokens);
  if (!match) match = read_incident_words(input, tokens);
  if (match && is_change(match->command) && is_question(tokens) && tokens.size() <= 2 &&
      !std::holds_alternative<Note>(match->command)) {
    return ask("That reads like a question, so I changed nothing.",
               {Show{}, std::move(match->command)});
  }
  // "done" is also a status, but without `list` it is the verb.
  if (!match && !is(tokens.front(), "done")) match = read_filter(input, tokens, /*has_verb=*/false);
  if (!match && !numbered) match = read_task_phrase(input, tokens, phrase);
  return match;
}

Line read_line(std::string_view markup, const Vocabulary& vocabulary, bool listed) {
  markup = trim(markup);
  const std::string_view inside = inside_formatting(markup);
  if (inside.empty()) return read_unwrapped(markup, vocabulary, listed);
  Line line = read_unwrapped(inside, vocabulary, listed);
  const bool code = markup.front() == '`';
  const Add* add = std::get_if<Add>(&line.reading.command);
  // The formatting of a task's text is kept, unless marks were inside it.
  if (line.reading.by_default && (code || add->text == inside)) {
    line.reading.command = Add{std::string(markup)};
    line.body = markup;
  } else if (line.reading.asks() && code) {
    line.reading.options.push_back({Add{std::string(markup)}});
  }
  return line;
}

}  // namespace slack::incident::grammar
