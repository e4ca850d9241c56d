// Refers to a document in a cache, which keeps that document for as long as the handle exists.
#pragma once

#include <memory>

namespace crdt {

class Document;

// It shows later changes, which invalidate pointers to the document's leaves. Use it only within
// one transaction.
using DocumentHandle = std::shared_ptr<const Document>;

}  // namespace crdt
