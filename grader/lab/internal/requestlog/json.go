package requestlog

import (
	"bytes"
	"encoding/base64"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"reflect"
)

// Header returns the header of the request, written as in Kafka's request log.
func (e Entry) Header() string {
	clientID, _ := jsontext.AppendQuote(nil, e.ClientID) // AppendQuote replaces invalid UTF-8.
	const format = `{"requestApiKey":%d,"requestApiVersion":%d,"correlationId":%d,` +
		`"clientId":%s,"requestApiKeyName":%q}`
	return fmt.Sprintf(format, e.Key, e.Version, e.CorrelationID, clientID, e.API())
}

// Bodies returns the request and the response as JSON, in the format of Kafka's request log. The
// field names are those of Kafka's message definitions. Only the fields of the request's version
// appear, and bytes are in base64.
func (e Entry) Bodies() (request, response string) {
	return encoder{version: e.Version}.bodies(e)
}

// DecodedBodies is like Bodies, but writes valid subscriptions and assignments as JSON objects
// instead of base64.
func (e Entry) DecodedBodies() (request, response string) {
	return encoder{version: e.Version, decodes: true}.bodies(e)
}

// encoder writes the structs of package kmsg as JSON.
type encoder struct {
	version int16
	decodes bool
}

func (e encoder) bodies(entry Entry) (request, response string) {
	api := apis[entry.Key]
	return e.write(entry.Request, api.request), e.write(entry.Response, api.response)
}

// write returns the JSON of a request or response.
func (e encoder) write(message any, fields []field) string {
	var text bytes.Buffer
	out := jsontext.NewEncoder(&text, jsontext.AllowInvalidUTF8(true))
	e.writeStruct(out, reflect.ValueOf(message).Elem(), fields)
	return string(bytes.TrimSpace(text.Bytes()))
}

// writeStruct writes a struct of package kmsg. The struct of a whole request or response begins
// with a field Version, which is not part of the message and is skipped.
func (e encoder) writeStruct(out *jsontext.Encoder, v reflect.Value, fields []field) {
	offset := 0
	if v.Type().Field(0).Name == "Version" {
		offset = 1
	}

	out.WriteToken(jsontext.BeginObject)
	for i, f := range fields {
		if e.version >= f.first && e.version <= f.last {
			out.WriteToken(jsontext.String(f.name))
			e.writeValue(out, v.Field(offset+i), f)
		}
	}
	out.WriteToken(jsontext.EndObject)
}

func (e encoder) writeValue(out *jsontext.Encoder, v reflect.Value, f field) {
	switch kind := v.Kind(); {
	case (kind == reflect.Pointer || kind == reflect.Slice) && v.IsNil() && f.nullable:
		out.WriteToken(jsontext.Null)
	case kind == reflect.Pointer:
		e.writeValue(out, v.Elem(), f)
	case kind == reflect.Struct:
		e.writeStruct(out, v, f.fields)
	case kind == reflect.Array: // The only arrays are topic ids. Format them as Kafka's class Uuid does.
		id := v.Interface().([16]byte)
		out.WriteToken(jsontext.String(base64.RawURLEncoding.EncodeToString(id[:])))
	case kind == reflect.Slice && f.fields != nil:
		out.WriteToken(jsontext.BeginArray)
		for i := range v.Len() {
			e.writeStruct(out, v.Index(i), f.fields)
		}
		out.WriteToken(jsontext.EndArray)
	default:
		e.writePlain(out, f.name, v.Interface())
	}
}

func (e encoder) writePlain(out *jsontext.Encoder, name string, value any) {
	if b, ok := value.([]byte); ok && e.decodes {
		if decoded, _, err := decode(name, b); err == nil {
			_ = json.MarshalEncode(out, decoded, json.FormatNilSliceAsNull(true))
			return
		}
	}
	_ = json.MarshalEncode(out, value)
}
