// Offers the paging command that a sentence may mean. A task in its place would wake nobody, or
// leave a phone ringing.
#include <algorithm>
#include <utility>

#include "slack/domain/incident/english/sentence.h"
#include "slack/domain/incident/english/summons.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/grammar/description.h"
#include "slack/domain/incident/grammar/readers.h"

namespace slack::incident::grammar {
namespace {

constexpr std::string_view kPageNouns =
    "page pages paging pager escalation escalating calling ringing buzzing";
constexpr std::string_view kAlarmNouns = "alert alerts alarm alarms notifications";
constexpr std::string_view kAcknowledgements = "ack acknowledgement acknowledgment";
constexpr std::string_view kStoppingVerbs = "stop cancel kill end abort undo withdraw retract quit";
constexpr std::string_view kQuietingVerbs = "mute silence snooze hush shush quiet shut suppress";
constexpr std::string_view kDelayingVerbs = "pause remind give";
constexpr std::string_view kCoveringVerbs = "override cover covers covering";
constexpr std::string_view kShiftTakingVerbs = "take takes taking";
constexpr std::string_view kShiftGivingVerbs = "give hand handing make put set swap switch replace";
constexpr std::string_view kShiftNouns = "shift shifts pager";

// A clause, and the names that it may use.
struct PagingClause {
  Tokens tokens;
  Names names;

  [[nodiscard]] bool has(std::string_view words) const { return has_any(tokens, words); }

  // The first of `among` that the clause has, or "".
  [[nodiscard]] std::string name(Names among) const {
    for (const Token& token : tokens) {
      if (const std::string* found = name_meant_by(token, among)) return *found;
    }
    return {};
  }

  // Whether there is nothing but `words`, people, names and times.
  [[nodiscard]] bool has_only(std::initializer_list<std::string_view> words) const {
    return std::ranges::all_of(tokens, [&](const Token& token) {
      if (token.literal || is_negation(token)) return false;
      return is_small_word(token) || token.kind == Kind::kUser || is_about_time({&token, 1}) ||
             is(token, "team rest weekend bit") || name_meant_by(token, names) != nullptr ||
             std::ranges::any_of(words, [&](std::string_view list) { return is(token, list); });
    });
  }

  // The duration at the end, or zero.
  [[nodiscard]] std::chrono::minutes duration() const {
    constexpr std::size_t kDurationTokensMax = 6;  // "1 hour and 30 minutes please"
    for (std::size_t size = std::min(tokens.size(), kDurationTokensMax); size > 0; --size) {
      if (const auto found = duration_in(tokens.last(size))) return *found;
    }
    return {};
  }
};

// "mute 1h", "stop paging me", "take back my ack", "on it"
Commands guess_answer(const PagingClause& clause) {
  const SteerPage cancel{SteerPage::Kind::kCancel};
  if (clause.has(kAcknowledgements) && (clause.has(kStoppingVerbs) || clause.has("back remove")) &&
      clause.has_only({kAcknowledgements, kStoppingVerbs, "take back remove"})) {
    return {SteerPage{SteerPage::Kind::kUnacknowledge}};
  }
  if (clause.has(kStoppingVerbs) && (clause.has(kPageNouns) || clause.has(kAlarmNouns)) &&
      clause.has_only({kStoppingVerbs, kPageNouns, kAlarmNouns})) {
    const bool answers = clause.has("escalating") || clause.tokens.back().key == kMe;
    return answers ? Commands{Acknowledge{}, cancel} : Commands{cancel, Acknowledge{}};
  }
  if (clause.has("next") && clause.has("to") &&
      clause.has_only({"bump jump kick move push skip level step tier"})) {
    return {SteerPage{SteerPage::Kind::kEscalate}};
  }
  const std::chrono::minutes duration = clause.duration();
  const bool delays = clause.has(kDelayingVerbs) && !clause.has(kShiftNouns) &&
                      clause.name(clause.names).empty() &&
                      (duration.count() > 0 || (clause.has("pause") && clause.has(kPageNouns)));
  if ((delays || clause.has(kQuietingVerbs)) &&
      clause.has_only({kQuietingVerbs, kDelayingVerbs, kPageNouns, kAlarmNouns})) {
    return {duration.count() > 0 ? Snooze{duration} : Snooze{}, Acknowledge{}};
  }
  const Tokens claim = skip(clause.tokens, "i i'm im i've am");
  const bool claims = claim.size() > 1 && is(claim[0], "on got") &&
                      skip(claim.subspan(1), "it this the page now").empty();
  return claims && !clause.names.empty() ? Commands{Acknowledge{}} : Commands{};
}

// "cover me", "can someone take my shift?", "I need cover tonight"
bool asks_for_cover(const PagingClause& clause) {
  bool asks = clause.has("need needs") && clause.has("cover");
  for (std::size_t at = 0; at < clause.tokens.size(); ++at) {
    const Token& token = clause.tokens[at];
    if (token.kind == Kind::kUser && token.key != kMe) return false;
    if (!is(token, "cover covers take takes swap")) continue;
    const Tokens object = skip(clause.tokens.subspan(at + 1), "for over");
    if (object.empty()) continue;
    asks = asks || (object[0].key == kMe && is(token, "cover covers")) ||
           (is(object[0], "my") && (clause.has(kShiftNouns) || clause.has("call oncall on-call")));
  }
  return asks && clause.has_only({kCoveringVerbs, kShiftTakingVerbs, kShiftNouns, kRequests,
                                  "swap need needs who someone somebody anyone anybody next",
                                  "call oncall on-call"});
}

// "override primary @bob 2h", "I'll cover for @ann tonight"
Commands guess_shift(const PagingClause& clause, Names schedules) {
  if (!schedules.empty() && asks_for_cover(clause)) {
    return {OnCall{.schedule = clause.name(schedules), .swap = OnCall::Swap::kAsk}, Help{"away"}};
  }
  OnCall shift{clause.name(schedules), std::nullopt, clause.duration()};
  const bool covers = clause.has(kCoveringVerbs);
  const bool takes = covers || clause.has(kShiftTakingVerbs);
  bool about_shift = covers || !shift.schedule.empty() || clause.has(kShiftNouns);
  for (std::size_t at = 0; at < clause.tokens.size(); ++at) {
    const Token& token = clause.tokens[at];
    about_shift = about_shift || on_call_size(clause.tokens.subspan(at)) > 0;
    const bool relieved =
        takes && at > 0 && is(clause.tokens[at - 1], "for from cover covers covering");
    if (token.kind == Kind::kUser && !relieved && !shift.user) shift.user = token.key;
  }
  if (takes && !shift.user) shift.user = std::string(kMe);
  const bool fits = about_shift && shift.user && (takes || clause.has(kShiftGivingVerbs)) &&
                    clause.has_only({kCoveringVerbs, kShiftTakingVerbs, kShiftGivingVerbs,
                                     kShiftNouns, "call oncall on-call schedule"});
  if (!fits || schedules.empty()) return {};
  return {std::move(shift)};
}

// What those who are paged should read: a quotation after their name, or a line that says more than
// the request.
std::string reason_for(const Input& input, const Summons& summons) {
  const bool quotes = !summons.rest.empty() && summons.rest[0].kind == Kind::kText;
  const std::string_view text = text_of(quotes ? summons.rest : input.line);
  const bool says_more =
      clauses_of(input.line).size() > 1 || !std::ranges::all_of(summons.rest, is_small_word);
  return std::string(says_more && text.size() <= kPageTextCharsMax ? text : "");
}

// REQUIRES summons.whom, which is one of the tokens of the input's line.
Commands commands_for(const Input& input, const Summons& summons, Names names) {
  using enum Summons::Purpose;
  StartPage page{.text = reason_for(input, summons)};
  SteerPage steer{summons.purpose == kPassOn ? SteerPage::Kind::kReassign
                                             : SteerPage::Kind::kEscalate};
  if (const std::string* name = name_meant_by(*summons.whom, names)) {
    steer.name = page.name = *name;
  } else {
    steer.user = summons.whom->key;
    for (Tokens rest(summons.whom, input.line.data() + input.line.size());
         !rest.empty() && rest[0].kind == Kind::kUser; rest = skip(rest.subspan(1), "and")) {
      add_once(page.users, rest[0].key);
    }
  }
  if (summons.purpose == kFetch) return {std::move(page)};
  const bool hands_over = !steer.user.empty() && !PagingClause{input.line}.has(kPageNouns) &&
                          PagingClause{input.line}.has("hand handing handover handoff");
  if (hands_over) return {SetIncident{.lead = steer.user}, std::move(steer)};
  return {std::move(steer), std::move(page)};
}

Reading ask_about_strangers(const Input& input, const Summons& summons,
                            std::vector<std::string> names) {
  using enum Summons::Purpose;
  if (summons.purpose == kFetch) return ask_whom(input, StartPage{}, std::move(names));
  std::string message =
      "Who should get the page? Name a person, a policy, a schedule or a service.";
  if (!summons.rest.empty()) {
    message = "I know no policy, schedule or service " + in_quotes(text_of(summons.rest)) +
              ". Who should get the page?";
  }
  const SteerPage steer{summons.purpose == kPassOn ? SteerPage::Kind::kReassign
                                                   : SteerPage::Kind::kEscalate};
  Reading reading = ask_whom(input, steer, std::move(names), std::move(message));
  if (summons.purpose == kEscalate)
    reading.options.insert(reading.options.begin(), Commands{steer});
  return reading;
}

}  // namespace

Match ask_about_paging(const Input& input, Tokens tokens) {
  // Of "thanks payments team", the tokens have only the team.
  if (tokens.size() + 1 == input.line.size() && is(input.line[0], "thanks thx ty"))
    return std::nullopt;
  const OnCallNames known = input.vocabulary.on_call_names();
  std::vector<std::string> names = known.all();
  const auto offer = [&](Commands options) {
    Reading reading = ask_or_add(input, std::move(options), "Did you mean one of these?");
    reading.options.push_back({Note{std::nullopt, std::string(text_of(input.line))}});
    return reading;
  };
  Commands answers;
  for (const Tokens clause : clauses_of(tokens)) {
    if (is(clause[0], "how why what who who's whos which did is") &&
        !asks_for_cover({clause, names}))
      continue;
    Commands shift = guess_shift({clause, names}, known.schedules);
    if (!shift.empty()) return offer(std::move(shift));
    if (answers.empty()) answers = guess_answer({clause, names});
  }
  const std::optional<Summons> summons = find_summons(tokens, names);
  if (summons && summons->whom != nullptr) {
    Commands options = commands_for(input, *summons, names);
    return starts_with_time(skip(summons->rest, "up"))
               ? ask_about_delay(input, std::move(options[0]))
               : offer(std::move(options));
  }
  if (!answers.empty()) return offer(std::move(answers));
  if (summons) return ask_about_strangers(input, *summons, std::move(names));
  // "escalation needed for checkout"
  const bool speaks_of_paging =
      PagingClause{tokens}.has("escalate escalation paged paging wake awake");
  if (!speaks_of_paging || form_of(tokens) != SentenceForm::kPhrase) return std::nullopt;
  return ask_whom(input, StartPage{}, std::move(names));
}

}  // namespace slack::incident::grammar
