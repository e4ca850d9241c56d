#include "slack/domain/alert/model/answers.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "crdt/base/hash64.h"
#include "crdt/document/path.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

constexpr std::string_view kAnswersPath = "answer";
constexpr std::string_view kReleasedAnswerPath = "ack";  // Of releases up to 0.6.0.

auto order_of(const RecordedAnswer& one) {
  return std::tuple(one.given.at, one.acknowledges(), std::string_view(one.given.by),
                    one.renewed_at, !one.policy, one.number, one.given.kind);
}

auto name_parts_of(const RecordedAnswer& one) {
  return std::tie(one.number, one.given.kind, one.given.by, one.policy);
}

auto find_same(RecordedAnswers& answers, const RecordedAnswer& answer) {
  return std::ranges::find(answers, name_parts_of(answer), name_parts_of);
}

void for_each_answer(const crdt::Document& document, const auto& visit) {
  for (const crdt::Leaf& leaf : document.at(kReleasedAnswerPath)) visit(leaf);
  crdt::for_each_below(document, kAnswersPath, [&](const auto&, auto leaves, auto) {
    for (const crdt::Leaf& leaf : leaves) visit(leaf);
  });
}

}  // namespace

std::string RecordedAnswer::path() const {
  const std::string name = pack(number) + pack(given.kind) + pack(given.by) + pack(policy);
  return crdt::concat(kAnswersPath, "/", crdt::to_hex(crdt::big_endian(crdt::hash64(name))));
}

bool add_answer(RecordedAnswers& answers, RecordedAnswer answer) {
  if (const auto same = find_same(answers, answer); same != answers.end()) {
    if (order_of(*same) >= order_of(answer)) return false;
    answers.erase(same);
  }
  const auto is_rival = [&](const RecordedAnswer& one) { return one.policy == answer.policy; };
  if (std::cmp_greater_equal(std::ranges::count_if(answers, is_rival), kAnswersKept)) {
    const auto oldest = std::ranges::find_if(answers, is_rival);
    if (order_of(*oldest) >= order_of(answer)) return false;
    answers.erase(oldest);
  }
  const auto place = std::ranges::upper_bound(answers, order_of(answer), {}, order_of);
  answers.insert(place, std::move(answer));
  return true;
}

RecordedAnswers read_answers(const crdt::Document& document) {
  RecordedAnswers answers;
  for_each_answer(document, [&](const crdt::Leaf& leaf) {
    add_answer(answers, unpack<RecordedAnswer>(leaf.value));
  });
  return answers;
}

void write_answer(crdt::Edit& edit, const RecordedAnswer& answer) {
  RecordedAnswers others = read_answers(edit.document());
  add_answer(others, answer);
  if (const auto same = find_same(others, answer); same != others.end()) others.erase(same);
  const std::string path = answer.path();
  const auto is_kept = [&](const crdt::Leaf& leaf) {
    return find_same(others, unpack<RecordedAnswer>(leaf.value)) != others.end();
  };
  for_each_answer(edit.document(), [&](const crdt::Leaf& leaf) {
    if (leaf.path != path && &leaf == edit.document().winner(leaf.path) &&
        edit.written(leaf.path) == nullptr &&
        std::ranges::none_of(edit.document().at(leaf.path), is_kept))
      edit.remove(leaf.path);
  });
  edit.write(path, pack(answer));
}

bool has_answer_from(const crdt::Document& document, const crdt::RequestId& request) {
  bool found = false;
  for_each_answer(document,
                  [&](const crdt::Leaf& leaf) { found |= leaf.origin.request == request; });
  return found;
}

}  // namespace slack::alerts
