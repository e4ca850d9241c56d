// Decides what happens to a line that is not a command. See docs/reference/commands.md.
#include <algorithm>
#include <utility>

#include "slack/domain/incident/english/sentence.h"
#include "slack/domain/incident/english/summons.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kGuessesMax = 3;        // Two more buttons add a task and a note.
constexpr std::size_t kReactionWordsMax = 4;  // A longer remark may belong on the timeline.

// "identified: the certificate has expired", "we're monitoring now", "mark this as resolved"
Match read_phase_news(Tokens tokens) {
  const Tokens rest = skip(tokens, "we we're are now mark set move this the it incident as to");
  if (rest.empty() || !is_phase(rest[0]) || is_question(tokens)) return std::nullopt;
  SetIncident set{.phase = rest[0].key};
  const bool has_text =
      rest.size() > 2 && (rest[1].kind == Kind::kColon || rest[1].kind == Kind::kDash);
  if (has_text && rest.size() == tokens.size()) {
    set.update = text_of(rest.subspan(2));
  } else if (!is(tokens[0], "we we're mark set move") || !means_incident(rest.subspan(1))) {
    return std::nullopt;
  }
  return Reading{std::move(set)};
}

// "@ann is taking over as lead", "I'll handle comms"
Match read_handover(const Input& input, Tokens tokens) {
  std::vector<Token> plain;
  std::ranges::copy_if(tokens, std::back_inserter(plain), [](const Token& token) {
    return !is(token, "takes taking over handle handles handling new on put");
  });
  if (plain.size() < 2 || plain.size() == tokens.size() || is_question(tokens)) return std::nullopt;
  return read_lead(input, plain);
}

// Each of these asks for the incident's summary, and for nothing else.
bool asks_for_summary(Tokens tokens) {
  constexpr std::string_view kRequestsForSummary[] = {
      "what going on",  "what happening",    "what up",     "what new",   "what did i miss",
      "what situation", "what latest",       "catch me up", "fill me in", "bring me up to speed",
      "where we",       "where do we stand", "sitrep",      "recap",      "tldr",
      "catch up"};
  std::string words;
  for (const Token& token : tokens) {
    if (is_padding(token) || is(token, kRequests) || is(token, kInterjections) ||
        is(token, "is are the so here now someone anyone")) {
      continue;
    }
    words.append(words.empty() ? "" : " ").append(is(token, "what's whats") ? "what" : token.key);
  }
  return std::ranges::contains(kRequestsForSummary, words);
}

// "ignore that", "wrong channel" and "take your time" name no work, but "fail over" does.
bool names_nothing(Tokens tokens) {
  const Tokens rest = tokens.subspan(1);
  const auto is_small = [](const Token& token) {
    return is_small_word(token) || is(token, "last previous message comment window");
  };
  return tokens[0].kind == Kind::kWord && !skip(rest, "up out off over now").empty() &&
         std::ranges::all_of(rest, is_small);
}

bool reads_as_task(SentenceForm form, const Add& add, Source source) {
  using enum SentenceForm;
  const bool marked = !add.users.empty() || add.status;
  if (form == kInstruction) return true;
  if (form == kQuestion || form == kChatter) return false;
  if (source != Source::kMention) return marked || form == kPhrase;
  return marked && form != kStatement;
}

// An export is sent as a file, so it waits for a button.
bool is_report(const Command& command) {
  const OnCall* shift = std::get_if<OnCall>(&command);
  return !is_change(command) && !std::holds_alternative<Export>(command) &&
         (shift == nullptr || (!shift->user && shift->swap == OnCall::Swap::kNone));
}

Reading ask_about_text(const Input& input, SentenceForm form, Commands guesses) {
  guesses.resize(std::min(guesses.size(), kGuessesMax));
  const std::string text(text_of(input.line));
  const bool informs = form == SentenceForm::kLabeled || form == SentenceForm::kStatement ||
                       (form == SentenceForm::kChatter && input.line.size() > kReactionWordsMax);
  const Command task = to_task(input.line, input.vocabulary.statuses);
  const Command note = Note{std::nullopt, text};
  const bool guessed = !guesses.empty();
  guesses.push_back(informs ? note : task);
  guesses.push_back(informs ? task : note);
  if (informs) guesses.emplace_back(SetIncident{.update = text});
  guesses.emplace_back(Help{});
  return ask(
      guessed ? "Did you mean one of these?" : "What should I do with " + in_quotes(text) + '?',
      std::move(guesses));
}

}  // namespace

Reading read_free_text(const Input& input, Tokens tokens, Add add) {
  const Source source = input.vocabulary.source;
  if (asks_for_summary(tokens)) return {Show{}};
  if (Match match = read_phase_news(tokens)) return *std::move(match);
  if (Match match = read_handover(input, tokens)) return *std::move(match);
  const std::vector<Token> text = tokenize(add.text);
  if (is(tokens[0], "invite") && text.size() <= 2 && tokens.back().kind == Kind::kUser) {
    return ask_or_add(input, {}, "To invite someone to this channel, use Slack's `/invite`.");
  }
  if (Match match = ask_about_paging(input, tokens)) return *std::move(match);
  SentenceForm form = form_of(text);
  // "@ann can you check the logs?"
  if (form == SentenceForm::kQuestion && !add.users.empty() && tokens[0].kind == Kind::kUser) {
    const std::vector<Token> request =
        tokenize(std::string_view(add.text).substr(0, add.text.rfind('?')));
    if (form_of(request) == SentenceForm::kInstruction) form = SentenceForm::kInstruction;
  }
  const bool is_task = reads_as_task(form, add, source) && !names_nothing(tokens);
  Commands guesses = guess_commands(input, tokens, is_task);
  if (is_task && guesses.empty()) return {.command = std::move(add), .by_default = true};
  // An answer in place of a question could lose a task.
  const bool asks = form == SentenceForm::kQuestion || is(tokens[0], "show tell list catch");
  const bool wants_answer = form == SentenceForm::kWord || (source == Source::kMention && asks);
  if (wants_answer && !guesses.empty() && is_report(guesses[0])) return {std::move(guesses[0])};
  return ask_about_text(input, form, std::move(guesses));
}

}  // namespace slack::incident::grammar
