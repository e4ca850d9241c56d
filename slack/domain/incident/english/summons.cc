#include "slack/domain/incident/english/summons.h"

#include <algorithm>

#include "slack/domain/incident/english/sentence.h"
#include "slack/domain/incident/english/words.h"
#include "slack/domain/incident/vocabulary/me.h"

namespace slack::incident::grammar {
namespace {

constexpr std::size_t kMisspelledCharsMin = 5;  // A shorter word is close to too many others.
constexpr std::size_t kTeamWordsMax = 2;        // Before the noun of "the core network team".

constexpr std::string_view kSmallWords =
    "any another anyone anybody around asap away be being bridge channel could current currently "
    "do else ensure gets go gotta her here him hold immediately incident issue keep lets let's "
    "line make more must one onto over phone quick re really regarding right should some somebody "
    "someone them time today tonight too touch urgent us would your";

constexpr std::string_view kWakingVerbs = "page repage re-page wake escalate ring buzz summon";
constexpr std::string_view kFetchingVerbs =
    "alert bring call contact drag engage fetch find get grab include invite involve loop need "
    "needs nudge phone ping poke pull reach request require rope trigger want";
constexpr std::string_view kTellingVerbs =
    "ask cc dm flag have inform let message notify raise tell text try warn";
constexpr std::string_view kPassingVerbs =
    "assign belongs forward give hand handing handoff handover pass passing punt reassign route "
    "send transfer";

constexpr std::string_view kAnybody = "someone somebody anyone anybody";
constexpr std::string_view kPeopleNouns =
    "admin admins crew dba dbas dev devs engineer engineers expert expertise experts eyes folks "
    "guys hands help human lead leadership management manager owners people person reinforcements "
    "responder responders squad sre sres team teams";
// What people do when they are fetched, before any work.
constexpr std::string_view kAttentionWords =
    "alerted attention awake aware call come eyes help hop involved join jump know look looped "
    "needed notified page paged see take wake woken";
constexpr std::string_view kWantWords = "need needs should must";

// The words of a clause before the people that it names.
struct Approach {
  bool wakes = false;
  bool fetches = false;
  bool tells = false;
  bool passes = false;
  bool escalates = false;
  bool anybody = false;         // "get someone"
  bool assigned = false;        // "@ann to tell payments"
  const Token* verb = nullptr;  // The first verb, of any kind.

  [[nodiscard]] bool contacts() const { return wakes || fetches || tells || passes; }
};

struct Party {
  enum class Sort {
    kUser,
    kName,    // "payments", which may be the system.
    kOnDuty,  // "the payments team", "the on-call": people whom Muster can page.
    kOthers,  // "the network team"
  };

  Sort sort = Sort::kUser;
  const Token* whom = nullptr;
  Tokens rest{};
};

bool is_idle_word(const Token& token) {
  return is_small_word(token) || is(token, kAttentionWords) || is(token, kWantWords);
}

bool names_no_work(Tokens tokens) { return std::ranges::all_of(tokens, is_idle_word); }

// Whether the word before `rest` describes no further noun.
bool ends_noun(Tokens rest) {
  return rest.empty() || rest[0].kind != Kind::kWord || is_idle_word(rest[0]);
}

std::size_t people_noun_size(Tokens tokens) {
  if (!tokens.empty() && (is(tokens[0], kPeopleNouns) || is(tokens[0], "whoever whoever's")))
    return 1;
  return on_call_size(tokens);
}

// "the payments team", "the network on-call", "whoever owns checkout"
std::optional<Party> group_at(Tokens tokens, Names names) {
  Party party{Party::Sort::kOthers};
  for (std::size_t words = 0; people_noun_size(tokens) == 0; ++words) {
    if (words == kTeamWordsMax || tokens.empty() || tokens[0].kind != Kind::kWord) return {};
    if (name_meant_by(tokens[0], names) != nullptr) {
      party.whom = tokens.data();
    } else if (is_small_word(tokens[0]) || is_work_verb(tokens[0])) {
      return {};
    }
    tokens = tokens.subspan(1);
  }
  bool on_call = false;
  while (const std::size_t size = people_noun_size(tokens)) {
    if (party.whom == nullptr && name_meant_by(tokens[0], names)) party.whom = tokens.data();
    on_call = on_call || !is(tokens[0], kPeopleNouns);
    tokens = tokens.subspan(size);
    const Tokens further = skip(tokens, "is");
    if (on_call_size(further) > 0) tokens = further;
  }
  const Tokens owned = skip(tokens, "for from of on in at the that who is owns own runs");
  if (party.whom == nullptr && !owned.empty() && name_meant_by(owned[0], names) != nullptr) {
    party.whom = owned.data();
    tokens = owned.subspan(1);
  }
  if (!ends_noun(tokens) && !is(tokens[0], "owns runs knows")) return {};
  if (on_call || party.whom != nullptr) party.sort = Party::Sort::kOnDuty;
  party.rest = tokens;
  return party;
}

std::optional<Party> party_at(Tokens tokens, Names names, const Approach& approach) {
  const Token& first = tokens[0];
  const Tokens rest = tokens.subspan(1);
  if (first.kind == Kind::kUser && first.key != kMe) return Party{Party::Sort::kUser, &first, rest};
  if (auto group = group_at(tokens, names)) return group;
  if (is(first, kAnybody) && !rest.empty() && is(rest[0], "from on in at")) {
    const Tokens team = skip(rest.subspan(1), "the");
    if (!team.empty() && name_meant_by(team[0], names) != nullptr)
      return Party{Party::Sort::kOnDuty, team.data(), skip(team.subspan(1), "team")};
  }
  if (name_meant_by(first, names) == nullptr) return {};
  if (!rest.empty() && is(rest[0], "escalation policy pager"))
    return Party{Party::Sort::kOnDuty, &first, skip(rest, "escalation policy pager")};
  // "bring search back" is about the system.
  const bool alone = ends_noun(rest) && (rest.empty() || !is(rest[0], "out off"));
  if (!alone && !approach.wakes && name_meant_by(rest[0], names) == nullptr) return {};
  return Party{Party::Sort::kName, &first, rest};
}

// "payments should see this", "@bob wake up", "checkout is down"
bool is_wanted_subject(const Party& party, Tokens clause, bool is_whole) {
  const Tokens rest = party.rest;
  const bool wanted = names_no_work(rest) && has_any(rest, kAttentionWords);
  if (wanted || party.sort == Party::Sort::kUser) return wanted;
  const bool states = !rest.empty() && is(rest[0], "is are");
  if (party.sort == Party::Sort::kOnDuty && !states && !rest.empty())
    return names_no_work(rest) || has_any(rest, kWantWords) || has_any(clause, kAnybody);
  if (party.sort == Party::Sort::kOthers || !is_whole) return false;
  if (states) return form_of(clause) == SentenceForm::kPhrase;
  return (party.sort == Party::Sort::kOnDuty || party.whom == clause.data()) &&
         skip(rest, "in here now asap urgently").empty();
}

// `is_whole` says that the clause is the whole text.
bool asks_for(const Party& party, const Approach& approach, Tokens clause, bool is_whole) {
  using enum Party::Sort;
  const bool idle = names_no_work(party.rest);
  if (approach.wakes) return true;
  if (approach.verb == nullptr) return is_wanted_subject(party, clause, is_whole);
  if (approach.fetches) return party.sort != kUser || idle || !is(party.rest[0], "to");
  const bool assigned =
      approach.assigned || (!party.rest.empty() && party.rest.back().kind == Kind::kUser);
  if (assigned) return false;
  if (approach.contacts())
    return party.sort == kUser ? idle : party.sort != kOthers || approach.escalates;
  const Token& verb = *approach.verb;
  if (verb.key.ends_with("ed") || verb.key.ends_with("ing")) return false;
  if (party.sort != kName) return party.sort == kOnDuty;
  // "talk to payments about the refunds", "rustle up payments"
  return (!party.rest.empty() && is(party.rest[0], "about re regarding")) ||
         (idle && is_whole && &verb == clause.data() && !is_work_verb(verb));
}

// "wake dave", "loop in legal", "get someone who knows Kafka". `rest` starts at the first word that
// names something.
bool asks_for_strangers(const Approach& approach, Tokens clause, Tokens rest) {
  if (approach.verb == nullptr) return false;
  const Token& verb = *approach.verb;
  const Tokens before = clause.first(clause.size() - rest.size());
  if (approach.wakes && rest.empty()) return true;
  if (is(verb, "escalate reassign")) return has_any(before, "to") || clause.size() == 2;
  if (approach.passes && has_any(before, "to") && has_any(before, "this it page"))
    return !rest.empty();
  // "page loads slowly" and "ring buffer is full" start with a noun.
  if (is(verb, "page ring") && is(before.back(), "page ring is was")) {
    return std::ranges::none_of(clause, is_finite_verb) && !ends_in_s(rest[0]) &&
           ends_noun(rest.subspan(1));
  }
  if (is(verb, kWakingVerbs)) return true;
  if (approach.anybody && approach.contacts() && (rest.empty() || has_any(before, "from who")))
    return true;
  if (!approach.fetches) return false;
  if (is(verb, "call phone") && has_any(rest, "he he's hes she she's shes")) return true;
  const auto is_meeting = [](const Token& a, const Token& b) {
    return (is(a, "in") && is(b, "here")) || (is(a, "the") && is(b, "call bridge phone"));
  };
  return has_any(clause, "involve involved") ||
         std::ranges::adjacent_find(clause, is_meeting) != clause.end() ||
         (has_any(clause, "in") &&
          (is(verb, "loop rope") || (is(verb, "bring pull call") && skip(rest, "in").size() == 1)));
}

// Returns false if the token at `at` is not a verb that is done to people.
bool note_contact_verb(Tokens clause, std::size_t at, Approach& approach) {
  const Token& token = clause[at];
  const bool is_mistyped = at == 0 && !is_work_verb(token) && !is(token, "paged pager pages") &&
                           one_edit_apart(token.key, "page");
  const bool wakes = is(token, kWakingVerbs) || is_mistyped ||
                     (is(token, "paging") && at > 0 && is(clause[at - 1], "keep try"));
  const bool fetches = is(token, kFetchingVerbs);
  const bool tells = is(token, kTellingVerbs);
  const bool passes = is(token, kPassingVerbs);
  if (token.literal || !(wakes || fetches || tells || passes)) return false;
  // The noun of "send a page" says as much as the verb. That of "fix the page" does not.
  const bool is_noun = at > 0 && is(clause[at - 1], "a an the my");
  const bool sends_page = is_noun && wakes && is(clause[at - 1], "a");
  if (!approach.contacts() && (is_noun || approach.verb != nullptr) && !sends_page) return false;
  if (approach.verb == nullptr) approach.verb = &token;
  approach.wakes |= wakes;
  approach.fetches |= fetches;
  approach.tells |= tells;
  approach.passes |=
      passes && (has_any(clause.subspan(at), "to") || is(token, "reassign handover handoff"));
  approach.tells |= passes;
  approach.escalates |= is(token, "escalate");
  return true;
}

Summons::Purpose purpose_of(const Approach& approach, Tokens clause) {
  using enum Summons::Purpose;
  if (approach.escalates) return kEscalate;
  return approach.passes && !has_any(clause, "a an") ? kPassOn : kFetch;
}

std::optional<Summons> summons_in_clause(Tokens clause, Names names, bool is_whole) {
  Approach approach;
  std::size_t at = 0;
  for (; at < clause.size(); ++at) {
    const Token& token = clause[at];
    if (is_negation(token) || is(token, "nobody")) return std::nullopt;
    if (is(token, "how what why whether") && !approach.wakes) return std::nullopt;
    const bool obliges = at + 1 < clause.size() && is(clause[at + 1], "to") &&
                         is(token, "need needs want have has try");
    if (obliges || note_contact_verb(clause, at, approach)) continue;
    if (const auto party =
            token.literal ? std::nullopt : party_at(clause.subspan(at), names, approach)) {
      if (asks_for(*party, approach, clause, is_whole))
        return Summons{purpose_of(approach, clause), party->whom, party->rest};
      if (party->sort != Party::Sort::kUser || approach.verb != nullptr) return std::nullopt;
      approach.assigned = true;
    } else if (approach.contacts() && (is(token, kAnybody) || is(token, "backup next else"))) {
      approach.anybody = true;
      approach.escalates |= is(token, "next else");
    } else if (!is_small_word(token) && !(approach.anybody && is_idle_word(token))) {
      if (approach.verb != nullptr || (at > 0 && is(clause[at - 1], kArticles))) break;
      approach.verb = &token;
    }
  }
  if (!asks_for_strangers(approach, clause, clause.subspan(at))) return std::nullopt;
  return Summons{purpose_of(approach, clause), nullptr, clause.subspan(at)};
}

}  // namespace

std::optional<Summons> find_summons(Tokens tokens, Names names) {
  const std::vector<Tokens> clauses = clauses_of(tokens);
  bool names_work = false;
  for (const Tokens clause : clauses) {
    if (is(clause[0], "what's when who who's whos which did has was if")) continue;
    const auto summons = summons_in_clause(clause, names, clauses.size() == 1);
    // "restart the pods and give it to @bob" passes on the work.
    if (summons && !(names_work && summons->purpose == Summons::Purpose::kPassOn)) return summons;
    names_work = names_work || form_of(clause) == SentenceForm::kInstruction;
  }
  return std::nullopt;
}

const std::string* name_meant_by(const Token& token, Names names) {
  std::string_view word = token.key;
  if (token.kind == Kind::kUser && word.starts_with('@')) {
    word.remove_prefix(1);
  } else if (token.kind != Kind::kWord) {
    return nullptr;
  }
  if (const auto name = std::ranges::find(names, word); name != names.end()) return &*name;
  for (const std::string_view ending : {"'s", "'", "-team", "-oncall", "-on-call"}) {
    if (word.ends_with(ending)) word.remove_suffix(ending.size());
  }
  const auto name = std::ranges::find_if(names, [&](const std::string& one) {
    return one == word || (word.size() >= kMisspelledCharsMin && one.starts_with(word[0]) &&
                           one_edit_apart(word, one));
  });
  return name == names.end() ? nullptr : &*name;
}

bool is_small_word(const Token& token) {
  if (token.kind == Kind::kUser) return token.key == kMe;
  return is_padding(token) || is_function_word(token) || is(token, kParticles) ||
         is(token, kSmallWords);
}

std::size_t on_call_size(Tokens tokens) {
  if (tokens.size() > 1 && is(tokens[0], "on") && is(tokens[1], "call duty")) return 2;
  return !tokens.empty() && is(tokens[0], "oncall on-call oncalls on-calls") ? 1 : 0;
}

}  // namespace slack::incident::grammar
