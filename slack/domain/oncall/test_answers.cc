#include "slack/domain/oncall/test_answers.h"

#include <optional>

#include "crdt/document/path.h"
#include "slack/runtime/feature/documents.h"

namespace slack::oncall {
namespace {

constexpr const char* kTestAnswered = "answered";

// Returns nothing if no answer is expected.
std::optional<std::string> read_test_answer(FeatureContext& context, const std::string& user) {
  const auto document = context.copy_of(documents::kTestAnswers.key());
  const crdt::Leaf* leaf = document ? document->winner(crdt::escape_part(user)) : nullptr;
  return leaf == nullptr ? std::nullopt : std::optional(leaf->value);
}

void write_test_answer(FeatureContext& context, const std::string& user, const char* value) {
  context.update(documents::kTestAnswers.key(), context.cluster_time(), [&](crdt::Edit& edit) {
    const std::string path = crdt::escape_part(user);
    value == nullptr ? edit.remove(path) : edit.write(path, value);
  });
}

}  // namespace

void expect_test_answer(FeatureContext& context, const std::string& user) {
  write_test_answer(context, user, "");
}

void record_test_answer(FeatureContext& context, const std::string& user) {
  if (read_test_answer(context, user) == "") write_test_answer(context, user, kTestAnswered);
}

bool has_answered_test(FeatureContext& context, const std::string& user) {
  return read_test_answer(context, user) == kTestAnswered;
}

void forget_test_answer(FeatureContext& context, const std::string& user) {
  if (read_test_answer(context, user)) write_test_answer(context, user, nullptr);
}

}  // namespace slack::oncall
