#include "slack/domain/incident/english/sentence.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/domain/incident/english/words.h"

namespace slack::incident::grammar {
namespace {

// Common verbs of work. Any other word counts as one if a determiner or a particle follows it.
constexpr std::string_view kWorkVerbs =
    "add adjust alert allow analyse analyze announce apply approve archive ask audit back backfill "
    "ban block book bounce bring build bump call capture change chase check clean clear close "
    "collect comment communicate compare compile configure confirm contact coordinate copy cordon "
    "correlate count create credit cut debug decide decommission delete deploy determine diff dig "
    "disable dm do document double downgrade download draft drain drop dump edit email enable "
    "engage ensure escalate estimate evict expand expire export extend fail failover figure file "
    "find finish fix flip flush follow force freeze gather generate get give grab grep grow halt "
    "hold identify implement import increase index inform inspect install invalidate investigate "
    "isolate issue keep kick kill let limit list load lock look loop lower make measure merge "
    "message migrate mitigate monitor move mute notify open order page patch pause pin ping plan "
    "post prepare profile promote provision prune publish pull purge push put quantify query raise "
    "reach read reboot reconcile record recycle redirect reduce refresh refund release remind "
    "remove renew repair replace replay reply report reproduce request reset resize respond "
    "restore resume retry revert review revoke roll rollback rotate route run scale schedule "
    "search see send set share shed shift ship shut silence snapshot spin split ssh start stop "
    "swap switch sync tail take talk tell terminate test throttle trace track triage trigger "
    "truncate try tune turn update upgrade upload vacuum validate verify wait wake warm warn watch "
    "work write";
// A clause can follow these directly: "confirm backups are running".
constexpr std::string_view kClauseVerbs = "ask check confirm ensure let make see tell verify";
constexpr std::string_view kSubordinators =
    "after as because before how if once since so sure that till unless until what when where "
    "whether which while who why";
constexpr std::string_view kQuestionWords =
    "who who's whos what what's whats when when's where where's why how how's which any anyone "
    "anybody anything is isn't are aren't was were did didn't does doesn't has can could would "
    "should shall";
constexpr std::string_view kPronouns =
    "i i'm im i'll i've i'd we we're we'll we've you you're he he's she she's they they're it "
    "it's its that's there there's everything everyone nothing nobody";
constexpr std::string_view kDeterminers = "a an the this that these those all our my their its";
constexpr std::string_view kFiniteVerbs =
    "is are was were has had does did will can looks look seems seem appears went came broke got "
    "says said works keeps shows";
// These open a reaction, a remark in passing, or a report without a subject.
constexpr std::string_view kOpeners =
    "hi hello hey thanks thank thx ty cheers ok okay yes yep yeah yup no nope not sure sorry oops "
    "whoops oh ah ooh huh um uh damn omg lol haha hmm ugh wow phew yay good great nice cool "
    "awesome perfect well never nevermind nvm brb afk fyi btw heads just still already maybe "
    "probably apparently looks seems sounds makes same false on agree love guess hope wonder will "
    "been found going got saw sent spoke took told went made ran done";
constexpr std::string_view kFaultWords =
    "broken dead down empty expired failing flapping full hanging high leaking low missing "
    "outdated overloaded slow stale stuck timing unhealthy unreachable wrong";
constexpr std::string_view kLeadIns = "also and so then now next first quickly urgently manually";
constexpr std::string_view kTaskWords = "todo to-do task ai item step follow-up followup";
constexpr std::string_view kObligations = "need needs should must let's lets gotta remember";

bool starts_with(Tokens tokens, std::string_view words) {
  return !tokens.empty() && is(tokens[0], words);
}

bool has_ending(const Token& token, std::string_view ending) {
  return token.kind == Kind::kWord && token.key.size() > ending.size() + 2 &&
         token.key.ends_with(ending) && !token.key.ends_with("eed") && !is_work_verb(token);
}

// The tokens before the first subordinate clause or aside.
Tokens main_clause(Tokens tokens) {
  const auto end = std::find_if(tokens.begin() + 1, tokens.end(), [](const Token& token) {
    return is(token, kSubordinators) || is(token, "and") || token.kind == Kind::kDash ||
           token.kind == Kind::kColon || token.raw == "," || token.raw.starts_with('(');
  });
  return {tokens.begin(), end};
}

// "we need to", "someone should", "let's", "don't let us forget"
bool states_obligation(Tokens tokens) {
  tokens = skip(tokens, "we i someone somebody still also really probably");
  if (tokens.size() < 2) return false;
  if (is(tokens[0], "don't")) return starts_with(skip(tokens.subspan(1), "let us"), "forget");
  const bool obliges =
      is(tokens[0], kObligations) || (is(tokens[0], "have has") && is(tokens[1], "to"));
  return obliges && !is(tokens[1], "i we be have") && !is_negation(tokens[1]);
}

// Many verbs are also nouns: "deploy is done", "restart finished".
bool is_imperative(Tokens tokens) {
  if (tokens.size() < 2 || tokens[0].kind != Kind::kWord) return false;
  const Token& second = tokens[1];
  const bool takes_object =
      is(second, kDeterminers) ||
      (is(second, kParticles) && starts_with(tokens.subspan(2), kDeterminers));
  if (takes_object) {
    // "actually this started earlier", "man that was close"
    return is_work_verb(tokens[0]) ||
           (!is_function_word(tokens[0]) && !has_ending(tokens[0], "ly") &&
            std::ranges::none_of(main_clause(tokens), is_finite_verb));
  }
  if (!is_work_verb(tokens[0]) || is_finite_verb(second)) return false;
  if (is(tokens[0], kClauseVerbs)) return true;
  const Tokens clause = main_clause(tokens).subspan(1);
  const bool reports = !clause.empty() && (has_ending(clause.back(), "ed") ||
                                           is(clause.back(), "done complete successful"));
  return std::ranges::none_of(clause, is_finite_verb) && !(reports && clause.size() <= 2);
}

// "can someone check the logs?", "have @ann check the logs"
bool requests_work(Tokens tokens) {
  if (tokens.size() < 3) return false;
  const bool named = tokens[1].kind == Kind::kUser;
  const bool asks =
      is(tokens[0], "can could would") && (named || is(tokens[1], "someone somebody"));
  return (asks || (named && is(tokens[0], "have"))) &&
         is_imperative(skip(tokens.subspan(2), "also"));
}

// "todo: certificates", "urgent - restart nginx", "make that a task"
bool announces_task(Tokens tokens) {
  constexpr std::ptrdiff_t kIntroductionWordsMax = 5;
  const auto is_separator = [](const Token& token) {
    return (token.kind == Kind::kColon || token.kind == Kind::kDash) && (&token)[1].starts_word;
  };
  const auto is_task_word = [](const Token& token) { return is(token, kTaskWords); };
  const auto separator = std::find_if(tokens.begin(), tokens.end() - 1, is_separator);
  if (separator != tokens.end() - 1 && separator - tokens.begin() <= kIntroductionWordsMax &&
      (std::any_of(tokens.begin(), separator, is_task_word) ||
       is_imperative({separator + 1, tokens.end()}))) {
    return true;
  }
  if (is(tokens[0], "how what why where")) return false;
  const auto names_new_task = [&](const Token& article, const Token& noun) {
    return is(article, "a new another next") && is_task_word(noun);
  };
  return std::ranges::adjacent_find(tokens, names_new_task) != tokens.end() ||
         (tokens.size() > 1 && is(tokens[0], "todo to-do task follow-up step") &&
          !is_numeric(tokens[1]));
}

bool is_statement(Tokens tokens) {
  const Token& last = tokens.back();
  return std::ranges::any_of(tokens, is_finite_verb) || has_ending(last, "ed") ||
         is(last, "now again yet too fine good normal done over") || is_function_word(tokens[0]) ||
         (tokens.size() > 1 && has_ending(tokens[0], "ly") && is_function_word(tokens[1])) ||
         std::ranges::any_of(tokens, [](const Token& token) {
           return !token.literal &&
                  (is(token, kPronouns) || is(token, "have us") || token.raw == ",");
         });
}

// "look at that spike, wow"
bool ends_in_aside(Tokens tokens) {
  return tokens.size() > 2 &&
         (is(tokens.back(), "lol haha iirc imo tbh") ||
          (is(tokens.back(), kOpeners) && tokens[tokens.size() - 2].raw == ","));
}

// "hold on", "wait, what", "one sec"
bool asks_for_time(Tokens tokens) {
  return tokens.size() > 1 && is(tokens[0], "one wait hold hang") &&
         (is(tokens[1], "on a sec second moment min what") || tokens[1].raw == ",");
}

// "do not page them", "let's not"
bool forbids(Tokens tokens) {
  tokens = skip(tokens, "do let's lets");
  return !tokens.empty() && is_negation(tokens[0]);
}

// "zone b is down" names something to fix, and "errors are down to 2%" does not.
bool names_fault(Tokens tokens) {
  const auto verb =
      std::ranges::find_if(tokens, [](const Token& one) { return is(one, "is are"); });
  const auto is_personal = [](const Token& one) {
    return is(one, kPronouns) || one.kind == Kind::kUser || one.raw == ",";
  };
  if (tokens.end() - verb < 2 || std::ranges::any_of(tokens, is_personal)) return false;
  return is(verb[1], kFaultWords) && !starts_with({verb + 2, tokens.end()}, "to from by");
}

// The length of a label such as "root cause:", with its colon, or 0.
std::size_t label_size(Tokens tokens) {
  constexpr std::size_t kLabelWordsMax = 3;
  for (std::size_t at = 1; at <= kLabelWordsMax && at + 1 < tokens.size(); ++at) {
    if (tokens[at - 1].kind != Kind::kWord) break;
    if (tokens[at].kind == Kind::kColon && tokens[at + 1].starts_word) return at + 1;
  }
  return 0;
}

}  // namespace

bool is_clause_break(Tokens tokens, std::size_t at) {
  const Token& token = tokens[at];
  if (token.kind != Kind::kColon) return token.raw == "," || token.kind == Kind::kDash;
  return at + 1 == tokens.size() || tokens[at + 1].starts_word || tokens[at + 1].key.empty() ||
         !is_digit(tokens[at + 1].key[0]);
}

std::vector<Tokens> clauses_of(Tokens tokens) {
  std::vector<Tokens> clauses;
  std::size_t begin = 0;
  const auto end_clause = [&](std::size_t end, std::size_t next) {
    const Tokens clause = skip(tokens.subspan(begin, end - begin));
    if (!clause.empty()) clauses.push_back(clause);
    begin = next;
  };
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    const Token& token = tokens[at];
    if (token.literal) continue;
    if (is_clause_break(tokens, at) || is(token, "and but so then")) {
      end_clause(at, at + 1);
    } else if (!token.raw.empty() && has_word(". ; ! ?", token.raw.substr(token.raw.size() - 1))) {
      end_clause(at + 1, at + 1);
    }
  }
  end_clause(tokens.size(), tokens.size());
  return clauses;
}

bool is_work_verb(const Token& token) {
  if (token.kind != Kind::kWord) return false;
  std::string_view key = token.key;
  if (has_word(kWorkVerbs, key.substr(key.rfind('-') + 1))) return true;  // "double-check"
  if (!key.starts_with("re") && !key.starts_with("un")) return false;
  key.remove_prefix(2);
  return has_word(kWorkVerbs, key);
}

bool is_finite_verb(const Token& token) {
  return !token.literal && (is(token, kFiniteVerbs) || token.key.ends_with("n't"));
}

bool is_function_word(const Token& token) {
  return is(token, kDeterminers) || is(token, kPrepositions) || is(token, kSubordinators) ||
         is(token, kPronouns) || is(token, kLeadIns) || is(token, kOpeners) ||
         is(token, "in into yet anymore again") || is_finite_verb(token) || is_negation(token);
}

bool is_negation(const Token& token) {
  return is(token, "not no never cannot") ||
         (token.kind == Kind::kWord && token.key.ends_with("n't"));
}

SentenceForm form_of(Tokens tokens) {
  using enum SentenceForm;
  const bool asks = !tokens.empty() && !tokens.back().literal && tokens.back().raw.ends_with('?');
  const bool thanks = !tokens.empty() && is(tokens[0], "thanks thx ty");
  tokens = skip(skip(tokens, kInterjections), kLeadIns);
  while (!tokens.empty() && is_padding(tokens.back())) tokens = tokens.first(tokens.size() - 1);
  if (tokens.empty()) return asks ? kQuestion : kChatter;
  const Token& first = tokens[0];
  if (first.literal || first.kind == Kind::kText) return asks ? kQuestion : kPhrase;
  const std::size_t label = label_size(tokens);
  if (requests_work(tokens) || announces_task(tokens)) return kInstruction;
  if (asks) return kQuestion;
  if (states_obligation(tokens)) return kInstruction;
  const bool inverted = tokens.size() > 1 && is(first, "do have will") && is(tokens[1], "i we you");
  if (is(first, kQuestionWords) || inverted) return kQuestion;
  if (label > 0 && !(label > 2 && is_work_verb(first))) return kLabeled;
  const bool participle = has_ending(first, "ing") || has_ending(first, "ed");
  if (participle || is(first, kOpeners) || is(first, kPronouns) || forbids(tokens) ||
      ends_in_aside(tokens) || asks_for_time(tokens))
    return kChatter;
  if (is_imperative(tokens)) return kInstruction;
  if (thanks) return kChatter;
  if (tokens.size() == 1) return kWord;
  return is_statement(tokens) && !names_fault(tokens) ? kStatement : kPhrase;
}

}  // namespace slack::incident::grammar
