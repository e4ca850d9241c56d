// The documents of a repository, and the values that have been decoded from them.
#pragma once

#include <functional>

#include "crdt/document/version_hash.h"
#include "crdt/repository/repository.h"
#include "slack/runtime/feature/decoded_values.h"
#include "slack/runtime/feature/document_reader.h"

namespace node {

class StoredDocuments final : public slack::DocumentReader {
 public:
  // The repository must not be changed after this object has been destroyed.
  explicit StoredDocuments(crdt::Repository& repository) : repository_(repository) {
    repository.on_document_change(std::bind_front(&slack::DecodedValues::changed, &decoded_));
  }

  crdt::Result<crdt::Document> copy_of(const std::string& key) override {
    return repository_.copy_of(key);
  }
  std::vector<std::string> document_keys(std::string_view prefix, std::string_view after,
                                         std::size_t count) override {
    return repository_.document_keys(prefix, after, count);
  }
  crdt::Result<std::uint64_t> version(const std::string& key) override {
    if (const crdt::Document* cached = peek(key)) return crdt::version_hash(cached->version());
    const auto version = repository_.version(key);
    if (!version) return version.error();
    return crdt::version_hash(*version);
  }
  slack::DecodedValues& decoded_values() override { return decoded_; }
  const crdt::Document* peek(const std::string& key) override { return repository_.peek(key); }

 private:
  crdt::Repository& repository_;
  slack::DecodedValues decoded_;
};

}  // namespace node
