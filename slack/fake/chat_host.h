// Runs the server's chat feature on a document that the caller keeps. For benchmarks, tests and
// fuzzers, which decide themselves where each change goes.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "crdt/repository/keyspace.h"
#include "crdt/types/idempotency.h"
#include "slack/fake/context.h"
#include "slack/workspace/chat/feature.h"

namespace slack::fake {

struct Served {
  std::string reply;  // The JSON of an ephemeral message, or empty.
  // The rest is set only if the request changed the document.
  std::optional<crdt::Delta> delta{};
  std::string entry{};     // The Entry record.
  std::string activity{};  // The record of the events.
  std::string detail{};
};

class ChatHost {
 public:
  explicit ChatHost(std::unique_ptr<Context> context = std::make_unique<Context>())
      : context_(std::move(context)) {
    feature_->start(*context_);
  }

  [[nodiscard]] Context& context() { return *context_; }
  [[nodiscard]] std::string key_of(const Request& request) const {
    return feature_->document_key(request);
  }

  // `document` stands for the one that key_of() names. `row` is the log row of the change.
  [[nodiscard]] Served serve(const Request& request, const crdt::Document& document,
                             std::uint64_t row = 0) {
    const std::string key = key_of(request);
    if (key.empty() || !crdt::keyspace::valid_document_key(key)) return {};
    context_->borrowed = {key, &document};
    Outcome outcome = feature_->handle(*context_, request, key);
    context_->borrowed = {};
    Served served{outcome.reply ? to_ephemeral_json(*outcome.reply) : ""};
    if (!outcome.changes() || crdt::is_handled(document, request_origin(request).id)) return served;
    FinishedChange change = finish_change(outcome, row, context_->clock.wall);
    served.delta = std::move(change.delta);
    served.entry = std::move(outcome.timeline_entry);
    if (!outcome.records.empty()) served.activity = std::move(outcome.records.front().value);
    served.detail = std::move(change.detail);
    return served;
  }

 private:
  std::unique_ptr<Context> context_;
  std::unique_ptr<SlackFeature> feature_ = chat::make_feature();
};

}  // namespace slack::fake
